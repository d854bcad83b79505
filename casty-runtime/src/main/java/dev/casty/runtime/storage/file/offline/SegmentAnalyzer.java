package dev.casty.runtime.storage.file.offline;

import dev.casty.runtime.storage.file.index.KeyIndex;
import dev.casty.runtime.storage.file.offline.JournalReport.Damage;
import dev.casty.runtime.storage.file.offline.JournalReport.End;
import dev.casty.runtime.storage.file.offline.JournalReport.EntryReport;
import dev.casty.runtime.storage.file.offline.JournalReport.Header;
import dev.casty.runtime.storage.file.offline.JournalReport.Hole;
import dev.casty.runtime.storage.file.offline.JournalReport.RecordLocation;
import dev.casty.runtime.storage.file.offline.JournalReport.Rule;
import dev.casty.runtime.storage.file.offline.JournalReport.SegmentReport;
import dev.casty.runtime.storage.file.segment.RecordCursor;
import dev.casty.runtime.storage.file.segment.RecordFormat;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import dev.casty.runtime.storage.file.segment.Segment;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Analyzes one segment for a {@link JournalReport}: its unbroken chain of records, and any damage after it. */
final class SegmentAnalyzer {
    private static final int NEIGHBORS = 3;

    private final long number;
    private final ByteBuffer bytes;
    private final boolean last;
    /** The offset up to which the sync mark says this segment is durable, or 0. */
    private final int syncedOffset;

    private int records;
    private long recordBytes;
    private long dropped;
    private byte lastKind;
    // The unbroken chain:
    private int offset = Segment.HEADER_BYTES;
    private int chainCrc;
    private boolean broken;
    private int unknownAt = -1;
    // The records after a break in the chain:
    private int provenBy = -1;
    private int recordsAfter;
    private final List<Hole> holes = new ArrayList<>();
    private final Deque<EntryReport> before = new ArrayDeque<>();
    private final List<EntryReport> after = new ArrayList<>();

    SegmentAnalyzer(long number, ByteBuffer bytes, boolean last, int syncedOffset) {
        this.number = number;
        this.bytes = bytes;
        this.last = last;
        this.syncedOffset = syncedOffset;
        chainCrc = Segment.firstCrc(number);
    }

    /**
     * Reads the segment and adds its entries to the index.
     *
     * @param damaged whether to read past a break in the chain; in a journal that recovers, that is a torn tail
     */
    SegmentAnalyzer run(boolean damaged, KeyIndex index) {
        var cursor = new RecordCursor(number, bytes);
        while (cursor.next() || (damaged && skipHole(cursor))) {
            if (broken) {
                resume(cursor);
            } else {
                follow(cursor);
            }
            records++;
            recordBytes += cursor.end() - cursor.start();
            if (RecordFormat.isEntry(cursor.body())) {
                var entry = entry(cursor.body(), cursor.start(), cursor.end() - cursor.start());
                addNeighbor(entry);
                index.put(index.getOrCreate(entry.key()), RecordPosition.of(number, cursor.start(), cursor.body()));
            }
        }
        int end = writtenUpTo(cursor.end());
        if (damaged && end > cursor.end()) {
            holes.add(new Hole(cursor.end(), end));
        }
        return this;
    }

    private boolean skipHole(RecordCursor cursor) {
        int from = cursor.end();
        if (!cursor.resync()) {
            return false;
        }
        broken = true;
        holes.add(new Hole(from, cursor.start()));
        return true;
    }

    private void follow(RecordCursor cursor) {
        offset = cursor.end();
        chainCrc = cursor.lastCrc();
        lastKind = cursor.kind();
        var body = cursor.body();
        if (cursor.isDrop()) {
            dropped = Math.max(dropped, RecordFormat.dropped(body));
        } else if (lastKind != RecordFormat.SEAL
                && lastKind != RecordFormat.CLOSE
                && !RecordFormat.isEntry(body)
                && unknownAt < 0) {
            unknownAt = cursor.start();
        }
    }

    private void resume(RecordCursor cursor) {
        recordsAfter++;
        if (cursor.batchOffset() > offset && provenBy < 0) {
            provenBy = cursor.start();
        }
    }

    private EntryReport entry(ByteBuffer body, int start, int length) {
        var place = new RecordLocation(number, start, length);
        return new EntryReport(
                RecordFormat.key(body), RecordFormat.kind(body), RecordFormat.sequence(body), List.of(place));
    }

    private void addNeighbor(EntryReport entry) {
        if (broken && after.size() < NEIGHBORS) {
            after.add(entry);
        } else if (!broken) {
            before.add(entry);
            if (before.size() > NEIGHBORS) {
                before.remove();
            }
        }
    }

    /** Returns the offset after the last non-zero byte, but at least {@code from}. */
    private int writtenUpTo(int from) {
        int to = bytes.limit();
        while (to > from && bytes.get(to - 1) == 0) {
            to--;
        }
        return to;
    }

    /** Returns the highest segment number that this segment drops, or 0 if it drops none. */
    long dropped() {
        return dropped;
    }

    SegmentReport report(String file, long size) {
        int trailingBytes = writtenUpTo(offset) - offset;
        var damage = damage(trailingBytes);
        var end = damage != null ? End.DAMAGED : end(trailingBytes);
        return new SegmentReport(number, file, size, records, recordBytes, end, offset, trailingBytes, false, damage);
    }

    private End end(int trailingBytes) {
        if (last && trailingBytes > 0) {
            return End.TORN;
        } else if (lastKind == RecordFormat.SEAL) {
            return End.SEALED;
        }
        return lastKind == RecordFormat.CLOSE ? End.CLOSED : End.OPEN;
    }

    private @Nullable Damage damage(int trailingBytes) {
        int headerMismatch = Segment.differsAt(number, bytes);
        if (headerMismatch >= 0) {
            return damage(Segment.hasUnknownVersion(number, bytes) ? Rule.VERSION : Rule.BEGINNING, headerMismatch, 0);
        } else if (unknownAt >= 0) {
            return damage(Rule.KIND, unknownAt, 0);
        } else if (!last) {
            return lastKind == RecordFormat.SEAL ? null : damage(Rule.NOT_LAST, offset, bytes.limit());
        } else if (syncedOffset > offset) {
            return damage(Rule.MARKED, offset, syncedOffset);
        }
        return trailingBytes > 0 && provenBy >= 0 ? damage(Rule.PROVEN, offset, provenBy) : null;
    }

    private Damage damage(Rule rule, int at, int proof) {
        boolean isHeader =
                rule != Rule.BEGINNING && rule != Rule.VERSION && at + RecordFormat.CONTROL_BYTES <= bytes.limit();
        return new Damage(
                rule,
                at,
                proof,
                isHeader ? header(at) : null,
                chainCrc,
                isHeader && rule != Rule.KIND ? suspect(at) : null,
                List.copyOf(holes),
                List.copyOf(before),
                List.copyOf(after),
                recordsAfter);
    }

    private Header header(int at) {
        int length = bytes.getInt(at);
        boolean fits = RecordFormat.fitsAt(at, bytes);
        int computed = fits ? RecordFormat.crc(number, at, bytes.slice(at, RecordFormat.HEADER_BYTES + length)) : 0;
        return new Header(length, fits, bytes.getInt(at + 4), computed, bytes.getInt(at + 8), bytes.getInt(at + 12));
    }

    private @Nullable EntryReport suspect(int at) {
        var hole = holes.stream().filter(each -> each.from() == at).findFirst();
        int end = hole.map(Hole::to).orElse(at);
        if (end - at <= RecordFormat.HEADER_BYTES) {
            return null;
        }
        var body = bytes.slice(at + RecordFormat.HEADER_BYTES, end - at - RecordFormat.HEADER_BYTES);
        if (!RecordFormat.isEntry(body)) {
            return null;
        }
        var entry = entry(body, at, end - at);
        boolean isKey = !entry.key().isEmpty() && entry.key().chars().noneMatch(each -> each < ' ' || each == 0xfffd);
        return isKey && entry.sequence() > 0 ? entry : null;
    }
}
