package dev.casty.runtime.journal;

import dev.casty.runtime.journal.JournalReport.EntryReport;
import dev.casty.runtime.journal.JournalReport.Place;
import dev.casty.runtime.storage.StorageFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A read-only, lock-free view of a file journal for diagnostics. The journal may be damaged or in use. If it is in use,
 * the view shows its contents at some moment, and a half-written entry looks like a torn tail. The files stay open
 * until the view is closed, so entries remain readable even if compaction deletes their segments.
 */
public final class Inspection implements Closeable {
    /** The most attempts to read a journal that keeps changing. The last result is accepted as it is. */
    private static final int TRIES = 10;

    private final Map<Long, StorageFile> files;
    private final JournalReport report;

    private Inspection(Map<Long, StorageFile> files, JournalReport report) {
        this.files = files;
        this.report = report;
    }

    /** Returns whether a directory contains a segment or a sync mark. */
    public static boolean isJournal(Path directory) throws IOException {
        return new ReadOnlyStorage(directory)
                .list().stream().anyMatch(each -> Segment.isSegment(each) || each.equals(SyncedMark.NAME));
    }

    /**
     * Reads a whole journal. If a file vanishes, or two attempts report different damage, a system is writing
     * concurrently and the read is retried.
     */
    public static Inspection of(Path directory) throws IOException {
        var storage = new ReadOnlyStorage(directory);
        @Nullable String refusedBefore = null;
        for (int tries = 1; ; tries++) {
            try {
                var inspection = look(storage);
                var refusal = inspection.report.refusal();
                if (refusal == null || refusal.equals(refusedBefore) || tries == TRIES) {
                    return inspection;
                }
                refusedBefore = refusal;
                inspection.close();
            } catch (NoSuchFileException e) {
                if (tries == TRIES || !Files.isDirectory(directory)) {
                    throw e;
                }
            }
        }
    }

    /** Reads the sync mark before the segments, so that everything it covers is already in them. */
    private static Inspection look(ReadOnlyStorage storage) throws IOException {
        var place = mark(storage);
        var refusal = JournalSurvey.refusal(storage, place);
        var files = new TreeMap<Long, StorageFile>();
        try {
            for (var name : storage.list()) {
                long number = Segment.isSegment(name) ? Segment.number(name) : -1;
                if (number > 0) {
                    files.put(number, storage.open(Segment.name(number)));
                }
            }
            return new Inspection(files, new JournalSurvey(place, refusal).run(files));
        } catch (IOException | RuntimeException e) {
            closeAll(files);
            throw e;
        }
    }

    /** Reads the sync mark without creating its file. */
    static SyncedMark.Place mark(ReadOnlyStorage storage) throws IOException {
        if (!storage.list().contains(SyncedMark.NAME)) {
            return SyncedMark.Place.NONE;
        }
        try (var mark = new SyncedMark(storage)) {
            return mark.read();
        }
    }

    public JournalReport report() {
        return report;
    }

    /** Reads the payload of an entry. */
    public byte[] payload(EntryReport entry) throws IOException {
        var pieces = new ArrayList<ByteBuffer>();
        for (var each : entry.places()) {
            pieces.add(Records.payload(body(each)));
        }
        return Records.join(pieces);
    }

    private ByteBuffer body(Place place) throws IOException {
        var file = files.get(place.segment());
        if (file == null) {
            throw new IllegalArgumentException(place + " belongs to another journal");
        }
        var record = ByteBuffer.allocate(place.length());
        file.read(record, place.offset());
        if (record.hasRemaining()
                || Records.crc(place.segment(), place.offset(), record.flip()) != record.getInt(Integer.BYTES)) {
            throw new IOException(
                    Segment.name(place.segment()) + " has changed at offset " + place.offset() + " since it was read");
        }
        return record.slice(Records.HEADER_BYTES, place.length() - Records.HEADER_BYTES);
    }

    @Override
    public void close() throws IOException {
        closeAll(files);
    }

    private static void closeAll(Map<Long, StorageFile> files) throws IOException {
        for (var file : files.values()) {
            file.close();
        }
    }
}
