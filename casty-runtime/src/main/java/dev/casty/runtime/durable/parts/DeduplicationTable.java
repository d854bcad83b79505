package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.StateEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the number of the last delivery that a durable actor has accepted from each {@link DeliverySequence}, to detect
 * duplicates. This high-water mark is written with the handler's change. Once the sender has closed the sequence, the
 * mark is kept for as long as a delayed copy could still arrive.
 *
 * <p>Closings and expiries happen between two handlers. No rollback undoes them, and they wait for the next journal
 * entry unless {@link #writeSoon} is called. Confined to the actor's thread.
 */
public final class DeduplicationTable implements StatePart {
    /** Longer than a message can be in transit. */
    private static final long RETENTION_MILLIS = 600_000;

    private static final int MARK_PARTS = 3;

    private final Map<Long, Mark> marks = new HashMap<>();
    /** The closed marks in the order of closing. May contain marks that were reopened or removed since. */
    private final Deque<Mark> closed = new ArrayDeque<>();

    private int closedCount;
    private long lastClosedMillis;
    private final List<Mark> changed = new ArrayList<>();
    /** The marks that were closed or removed since the last entry. */
    private final List<Mark> unwritten = new ArrayList<>();

    private boolean isUrgent;
    /** Each delivery needs its mark twice, and the next delivery often needs the same one. */
    private @Nullable Mark recent;

    private static final class Mark {
        final long sequence;
        /** Zero if the mark is removed. */
        long last;
        /** Zero while the sequence is open. */
        long closedMillis;

        boolean isChanged;
        long writtenLast;
        long writtenClosedMillis;

        Mark(long sequence) {
            this.sequence = sequence;
        }

        boolean isClosed() {
            return last > 0 && closedMillis > 0;
        }

        void write(Packer out) {
            out.packArrayHeader(MARK_PARTS);
            out.packLong(sequence);
            out.packLong(last);
            out.packLong(closedMillis);
        }
    }

    DeduplicationTable() {}

    /** Returns the number of the last accepted delivery of a sequence, or 0 if there is none. */
    public long last(long sequence) {
        var mark = find(sequence);
        return mark == null ? 0 : mark.last;
    }

    public void forEachSequence(Consumer<Long> action) {
        marks.keySet().forEach(action);
    }

    /** Records that a delivery is accepted. */
    public void mark(long sequence, long number) {
        change(findOrAdd(sequence), number, 0);
    }

    /** Returns the highest number of a sequence that its sender has given up, or 0 if there is none. */
    public long givenUp(long sequence) {
        return last(~sequence);
    }

    /** Records that a delivery must never be accepted. It has a mark of its own. */
    public void giveUp(long sequence, long number) {
        mark(~sequence, number);
    }

    /** Records that the sender has closed a sequence. Its mark is removed at once if no copy of a delivery exists. */
    void close(long sequence, boolean mayHaveCopies, long nowMillis) {
        var mark = find(sequence);
        if (mark != null && !mayHaveCopies && !mark.isClosed()) {
            note(mark, 0, 0);
        }
        closeMark(sequence, nowMillis);
        closeMark(~sequence, nowMillis);
    }

    private void closeMark(long sequence, long nowMillis) {
        var mark = find(sequence);
        if (mark != null && !mark.isClosed()) {
            note(mark, mark.last, Math.max(1, nowMillis));
        }
    }

    private void note(Mark mark, long last, long closedMillis) {
        set(mark, last, closedMillis);
        unwritten.add(mark);
        removeIfZero(mark);
    }

    /** Whether there are closings or expiries that the journal does not have yet. */
    public boolean hasUnwritten() {
        return !unwritten.isEmpty();
    }

    /** Makes the unwritten closings and expiries trigger a journal entry of their own. */
    void writeSoon() {
        isUrgent = hasUnwritten();
    }

    /**
     * Adds or removes a mark that no sender closes, and returns whether that is a change. Like any open mark it keeps
     * the actor's tombstone in the journal.
     */
    public boolean pin(String holder, boolean isPinned) {
        long id =
                UUID.nameUUIDFromBytes(holder.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
        boolean isChange = (last(id) > 0) != isPinned;
        if (isChange) {
            change(findOrAdd(id), isPinned ? 1 : 0, 0);
        }
        return isChange;
    }

    /** Returns when the oldest closed mark expires, or {@link WakeTime#NEVER} if none is closed. */
    public long nextExpiryMillis() {
        while (!closed.isEmpty() && !closed.getFirst().isClosed()) {
            closed.removeFirst();
        }
        return closed.isEmpty() ? WakeTime.NEVER : closed.getFirst().closedMillis + RETENTION_MILLIS;
    }

    /** Returns when the table will be empty, or {@link WakeTime#NEVER} while a sequence is open. */
    long emptyAtMillis() {
        long kept =
                marks.size() - changed.stream().filter(each -> each.last == 0).count();
        return kept == 0 ? 0 : kept > closedCount ? WakeTime.NEVER : lastClosedMillis + RETENTION_MILLIS;
    }

    /** Removes the expired marks, and returns whether there were any. */
    public boolean removeExpired(long nowMillis) {
        boolean hasRemoved = false;
        while (nextExpiryMillis() <= nowMillis) {
            note(closed.removeFirst(), 0, 0);
            hasRemoved = true;
        }
        return hasRemoved;
    }

    /** Raises the marks to those that another version of the state has advanced. */
    void merge(DeduplicationTable base, DeduplicationTable theirs) {
        for (var other : theirs.marks.values()) {
            if (other.last > Math.max(last(other.sequence), base.last(other.sequence))) {
                change(findOrAdd(other.sequence), other.last, other.closedMillis);
            }
        }
    }

    private @Nullable Mark find(long sequence) {
        if (recent == null || recent.sequence != sequence) {
            recent = marks.get(sequence);
        }
        return recent;
    }

    private Mark findOrAdd(long sequence) {
        var existing = find(sequence);
        return existing == null ? marks.computeIfAbsent(sequence, Mark::new) : existing;
    }

    private void change(Mark mark, long last, long closedMillis) {
        if (!mark.isChanged) {
            mark.isChanged = true;
            mark.writtenLast = mark.last;
            mark.writtenClosedMillis = mark.closedMillis;
            changed.add(mark);
        }
        set(mark, last, closedMillis);
    }

    private void set(Mark mark, long last, long closedMillis) {
        closedCount -= mark.isClosed() ? 1 : 0;
        mark.last = last;
        mark.closedMillis = closedMillis;
        if (mark.isClosed()) {
            closedCount++;
            closed.add(mark);
            lastClosedMillis = Math.max(lastClosedMillis, closedMillis);
        }
    }

    private void finishChanges() {
        for (var mark : changed) {
            mark.isChanged = false;
            removeIfZero(mark);
        }
        changed.clear();
    }

    private void removeIfZero(Mark mark) {
        if (mark.last <= 0) {
            marks.remove(mark.sequence, mark);
            recent = null;
        }
    }

    @Override
    public void load(Unpacker in) {
        in.unpackArrayHeader();
        var mark = findOrAdd(in.unpackLong());
        set(mark, in.unpackLong(), in.unpackLong());
        removeIfZero(mark);
    }

    @Override
    public byte @Nullable [] change(StateEncoder encoder) {
        if (unwritten.isEmpty()) {
            return encoder.encodeAll(changed, Mark::write);
        }
        var all = new ArrayList<>(unwritten);
        all.addAll(changed);
        return encoder.encodeAll(all, Mark::write);
    }

    @Override
    public boolean canWait() {
        return changed.isEmpty() && !isUrgent;
    }

    @Override
    public void accept() {
        finishChanges();
        unwritten.clear();
        isUrgent = false;
    }

    @Override
    public void rollBack() {
        changed.reversed().forEach(mark -> set(mark, mark.writtenLast, mark.writtenClosedMillis));
        finishChanges();
    }

    /** In the order of closing, which is the order in which the marks expire after recovery. */
    @Override
    public byte @Nullable [] snapshot(StateEncoder encoder) {
        var kept = new ArrayList<>(marks.values());
        kept.removeIf(each -> each.last <= 0);
        kept.sort(Comparator.comparingLong(each -> each.closedMillis));
        return encoder.encodeAll(kept, Mark::write);
    }
}
