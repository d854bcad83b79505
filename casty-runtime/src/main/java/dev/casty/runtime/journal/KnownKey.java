package dev.casty.runtime.journal;

import dev.casty.journal.Entry;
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
class KnownKey extends DueTimes.Timed {
    final String key;
    /** The reference bit for eviction: whether the key was used since the clock hand last passed it. */
    boolean isUsed;
    /** Whether this object was removed from the hot keys, and no longer represents the key. */
    boolean isGone;

    long sequence;
    /** Sorted by sequence number and piece. */
    final List<Position> entries = new ArrayList<>();
    /** An upper bound for the sequence numbers in {@code entries}. */
    private long newest;
    /** The total length of the records. */
    long bytes;
    /** The segment that holds all of the records, or null if they span several. */
    NeededBytes.@Nullable Segment segment;
    /** The sequence number of a pending deletion, or 0 if there is none or another entry follows it. */
    private long deletion;
    /** The difference between the sequence numbers on disk and those that the writer uses. */
    long ahead;

    KnownKey(String key) {
        this.key = key;
    }

    /** Returns the on-disk sequence number of the last entry, or 0 if there is none. */
    long sequence() {
        return sequence;
    }

    /** Converts a writer's sequence number to the one on disk. After a deletion, the writer may restart at 1. */
    long number(long given) {
        if (given == 1 && sequence > 0 && (sequence == deletion || isDeleted())) {
            ahead = sequence;
        }
        return given + ahead;
    }

    /** The inverse of {@link #number}. */
    long given(long number) {
        return number - ahead;
    }

    /** Returns whether a deletion must be written before the entry with this sequence number. */
    boolean isBirth(long number) {
        return false;
    }

    /** Releases the sequence numbers that were reserved for entries that could not be written. */
    void takeBack() {
        sequence = firstFree() - 1;
        for (var each : entries) {
            sequence = each.isLast() ? each.sequence() : sequence;
        }
        deletion = 0;
        ahead = sequence < ahead ? 0 : ahead;
    }

    /** Returns the lowest sequence number that an entry of this key may have. */
    long firstFree() {
        return 1;
    }

    /** Returns the first record of the last entry, or null if there is none. */
    @Nullable
    Position lastEntry() {
        int at = indexOf(sequence, 0);
        return at < entries.size() ? entries.get(at) : null;
    }

    /** Returns whether the only live entry is a deletion. */
    boolean isDeleted() {
        return entries.size() == 1
                && entries.getFirst().kind() == Entry.Kind.DELETION
                && entries.getFirst().sequence() == sequence;
    }

    /** Reserves the sequence number of an entry that is about to be written. */
    void reserve(long number) {
        sequence = number;
        deletion = 0;
    }

    /** Marks the entry that was reserved last as a deletion. */
    void deletes() {
        deletion = sequence;
    }

    void add(int at, Position position) {
        entries.add(at, position);
        newest = Math.max(newest, position.sequence());
    }

    /** Returns whether a record can simply be appended. This is the common case, and touches no other record. */
    boolean isNext(Position position) {
        return position.sequence() > newest && position.isWholeEntry() && position.kind() == Entry.Kind.CHANGE;
    }

    /** Returns the index of this piece of this entry, or its insertion point. */
    int indexOf(long number, int piece) {
        int from = 0;
        int to = entries.size();
        if (to == 0 || entries.getLast().isBefore(number, piece)) {
            return to;
        }
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (entries.get(middle).isBefore(number, piece)) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }

    /** Returns whether the record at exactly this position is live. */
    boolean needs(Position position) {
        int at = indexOf(position.sequence(), position.piece());
        return at < entries.size() && position.equals(entries.get(at));
    }

    /** Returns the live records in a segment. */
    Stream<Map.Entry<String, Position>> in(long segment) {
        return entries.stream().filter(each -> each.segment() == segment).map(each -> Map.entry(key, each));
    }

    /** Returns whether {@link PackedForm} can represent this key, which requires that no write is in progress. */
    boolean mayRest() {
        return !entries.isEmpty()
                && entries.getLast().isLast()
                && entries.getLast().sequence() == sequence;
    }

    /** Returns whether the key needs attention at the end of recovery. */
    boolean isOdd() {
        return isDeleted() || gap() > 0;
    }

    /** Returns the first missing sequence number, or 0 if none is missing. */
    long gap() {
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
    boolean hasLeftBehind(Position position) {
        if (entries.isEmpty() || entries.getFirst().sequence() <= position.sequence()) {
            return false;
        }
        return entries.get(indexOf(entries.getFirst().sequence() + 1, 0) - 1).isWhole();
    }
}
