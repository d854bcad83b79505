package dev.casty.runtime.storage.file.index;

import dev.casty.journal.Entry;
import dev.casty.runtime.storage.file.segment.RecordPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The index entry of one journal key: its sequence number and the positions of its live records. A snapshot or deletion
 * supersedes everything before it, so all entries but the first are changes.
 *
 * <p>An entry that was left incomplete by a full disk or a crash was never acknowledged. The next entry reuses its
 * sequence number and replaces it.
 */
public class IndexedKey extends DueTimeHeap.Timed {
    public final String key;
    /** The reference bit for eviction: whether the key was used since the clock hand last passed it. */
    boolean isUsed;
    /** Whether this object was removed from the hot keys, and no longer represents the key. */
    boolean isRemoved;

    public long sequence;
    /** Sorted by sequence number and piece. */
    final List<RecordPosition> entries = new ArrayList<>(2);
    /** An upper bound for the sequence numbers in {@code entries}. */
    private long newest;
    /** The total length of the records. */
    long bytes;
    /** The segment that holds all of the records, or null if they span several. */
    LiveBytes.@Nullable Counter segment;
    /** The sequence number of a pending deletion, or 0 if there is none or another entry follows it. */
    private long deletion;
    /** The difference between the sequence numbers on disk and those that the writer uses. */
    long sequenceOffset;

    IndexedKey(String key) {
        this.key = key;
    }

    /** Returns the on-disk sequence number of the last entry, or 0 if there is none. */
    public long sequence() {
        return sequence;
    }

    /** Converts a writer's sequence number to the one on disk. After a deletion, the writer may restart at 1. */
    public long toDiskSequence(long writerSequence) {
        if (writerSequence == 1 && sequence > 0 && (sequence == deletion || isDeleted())) {
            sequenceOffset = sequence;
        }
        return writerSequence + sequenceOffset;
    }

    /** The inverse of {@link #toDiskSequence}. */
    public long toWriterSequence(long diskSequence) {
        return diskSequence - sequenceOffset;
    }

    /** Returns whether a deletion must be written before the entry with this sequence number. */
    public boolean needsLeadingDeletion(long diskSequence) {
        return false;
    }

    /** Releases the sequence numbers that were reserved for entries that could not be written. */
    public void rollBack() {
        sequence = firstSequence() - 1;
        for (var each : entries) {
            sequence = each.isLast() ? each.sequence() : sequence;
        }
        deletion = 0;
        sequenceOffset = sequence < sequenceOffset ? 0 : sequenceOffset;
    }

    /** Returns the lowest sequence number that an entry of this key may have. */
    long firstSequence() {
        return 1;
    }

    /** Returns the first record of the last entry, or null if there is none. */
    public @Nullable RecordPosition lastEntry() {
        int at = indexOf(sequence, 0);
        return at < entries.size() ? entries.get(at) : null;
    }

    /** Returns whether the only live entry is a deletion. */
    public boolean isDeleted() {
        return entries.size() == 1
                && entries.getFirst().kind() == Entry.Kind.DELETION
                && entries.getFirst().sequence() == sequence;
    }

    /** Reserves the sequence number of an entry that is about to be written. */
    public void reserve(long diskSequence) {
        sequence = diskSequence;
        deletion = 0;
    }

    /** Marks the entry that was reserved last as a deletion. */
    public void markDeletion() {
        deletion = sequence;
    }

    void add(int at, RecordPosition position) {
        entries.add(at, position);
        newest = Math.max(newest, position.sequence());
    }

    /** Returns whether a record can simply be appended. This is the common case, and touches no other record. */
    boolean canAppend(RecordPosition position) {
        return position.sequence() > newest && position.isSingleRecord() && position.kind() == Entry.Kind.CHANGE;
    }

    /** Returns the index of this piece of this entry, or its insertion point. */
    int indexOf(long diskSequence, int piece) {
        int from = 0;
        int to = entries.size();
        if (to == 0 || entries.getLast().isBefore(diskSequence, piece)) {
            return to;
        }
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (entries.get(middle).isBefore(diskSequence, piece)) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }

    /** Returns whether the record at exactly this position is live. */
    boolean isLive(RecordPosition position) {
        int at = indexOf(position.sequence(), position.piece());
        return at < entries.size() && position.equals(entries.get(at));
    }

    /** Returns the live records in a segment. */
    Stream<Map.Entry<String, RecordPosition>> recordsIn(long segment) {
        return entries.stream().filter(each -> each.segment() == segment).map(each -> Map.entry(key, each));
    }

    /** Returns whether {@link IndexedKeyCodec} can represent this key, which requires that no write is in progress. */
    boolean canPack() {
        return !entries.isEmpty()
                && entries.getLast().isLast()
                && entries.getLast().sequence() == sequence;
    }

    /** Returns whether the key needs attention at the end of recovery. */
    boolean isDeletedOrIncomplete() {
        return isDeleted() || firstGap() > 0;
    }

    /** Returns the first missing sequence number, or 0 if none is missing. */
    long firstGap() {
        long expected = 1;
        int piece = 0;
        for (var each : entries) {
            expected = each.kind() == Entry.Kind.CHANGE ? expected : each.sequence();
            if (each.sequence() != expected || each.piece() != piece) {
                return expected;
            }
            expected += each.isLast() ? 1 : 0;
            piece = each.isLast() ? 0 : piece + 1;
        }
        return 0;
    }

    /** Returns whether a complete snapshot or deletion supersedes this record. */
    boolean supersedes(RecordPosition position) {
        if (entries.isEmpty() || entries.getFirst().sequence() <= position.sequence()) {
            return false;
        }
        return entries.get(indexOf(entries.getFirst().sequence() + 1, 0) - 1).supersedesEarlier();
    }
}
