package dev.casty.runtime.durable.parts;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.storage.readmodel.LogRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the newest events that a durable actor has emitted. Confined to the actor's thread.
 *
 * <p>The stored elements are events, and headers that start a new {@link EventWindow}. Replaying them drops the same old
 * events as emitting them did, so no element records that.
 *
 * <p>Where the event log keeps the events for good, the window has only placeholders for them, and {@link LoggedEvents}
 * fetches them for a reader that is behind. Both kinds can be mixed, because releases may differ in what they log.
 *
 * <p>The events of a deleted incarnation stay in its tombstone for a while, because readers have yet to fetch the last
 * ones. They are dropped when that time is over, or when the next incarnation begins.
 */
public final class EventLog implements StatePart {
    private static final long RETENTION_MILLIS = 600_000;

    /** The array length of a header. */
    private static final int HEADER = 10;

    /** The array length of the element that changes how many events are kept, and that may add placeholders. */
    private static final int KEEP = 2;

    /** The events that have been handed to the journal. */
    private EventWindow window = emptyWindow(Incarnation.FIRST, 0);

    private final EventBacklog backlog = new EventBacklog();

    /** When the events of a deleted incarnation are dropped. */
    private long expiryMillis = WakeTime.NEVER;

    /** The run to which this activation adds, or 0 if it has none. Never stored. */
    private long run;

    // The running handler's change.
    private final List<StoredEvent> added = new ArrayList<>();
    private @Nullable EventWindow replacement;
    private int newKeep;
    private boolean addsPlaceholders;
    private final List<LogRecord> addedRecords = new ArrayList<>();

    /** The records of completed handlers, which go into the event log with the next entry. */
    private List<LogRecord> unlogged = List.of();

    EventLog() {}

    private static EventWindow emptyWindow(Incarnation incarnation, int keep) {
        return new EventWindow(incarnation, incarnation.start(), keep);
    }

    /** Returns the events of completed handlers, which may not be durable yet. */
    public EventWindow window() {
        return window;
    }

    public EventBacklog backlog() {
        return backlog;
    }

    /** Returns the position of the newest event, including those of the running handler. */
    public LogPosition position() {
        var current = replacement == null ? window : replacement;
        if (current.incarnation().isDeleted()) {
            return successor().start();
        }
        return added.isEmpty()
                ? current.end()
                : new LogPosition(current.incarnation().id(), run, current.end().number() + added.size());
    }

    /** Adds an event to the running handler's change. */
    public void add(StoredMessage event, int keep, LongSupplier newId) {
        var incarnation = window.incarnation();
        if (replacement == null && (incarnation.isDeleted() || incarnation.id() == 0)) {
            replacement =
                    emptyWindow((incarnation.isDeleted() ? successor() : incarnation).withId(newId.getAsLong()), keep);
        } else if (replacement == null && keep != window.keep()) {
            newKeep = keep;
        }
        if (run == 0) {
            run = newId.getAsLong() | 1;
        }
        added.add(new StoredEvent(run, event));
    }

    /**
     * Adds the log record of the event that was just added.
     *
     * @param replacesEvent whether the state needs only a placeholder. That takes effect if it holds for all of the
     *     handler's events
     */
    public void addRecord(LogRecord record, boolean replacesEvent) {
        addsPlaceholders = replacesEvent && (addsPlaceholders || addedRecords.isEmpty());
        addedRecords.add(record);
    }

    /** Replaces the running handler's events and their records. */
    public void rewriteAdded(UnaryOperator<StoredMessage> change) {
        added.replaceAll(each -> new StoredEvent(each.run(), change.apply(each.message())));
        addedRecords.replaceAll(each -> each.withPayload(
                each.signature(),
                change.apply(new StoredMessage(each.type(), each.signature(), each.payload()))
                        .bytes()));
    }

    /** Drops the events up to a position. A snapshot must follow. */
    public void dropUpTo(LogPosition position) {
        if (window.indexAfter(position) >= 0) {
            window.dropUpTo(position.number());
        }
        backlog.clear();
    }

    /** Returns the records for the entry that is about to be appended. */
    public List<LogRecord> takeRecords() {
        var records = unlogged;
        unlogged = List.of();
        return records;
    }

    /** Takes the events of another state, with its placeholders replaced. A snapshot of this part must follow. Blocks. */
    public void restoreFrom(EventLog other, LoggedEvents.Source source) {
        window = LoggedEvents.restore(other.window, source);
        expiryMillis = other.expiryMillis;
    }

    private Incarnation successor() {
        var end = window.end();
        return new Incarnation(0, new LogPosition(window.incarnation().id(), end.run(), end.number()), false);
    }

    // ---- deletion; a snapshot follows each of these changes

    /** Accepts the deleting handler's events, and ends the incarnation after them. */
    public void end(long nowMillis, LongSupplier newId) {
        accept();
        if (!window.incarnation().isDeleted()) {
            var ended = window.incarnation().withId(newId.getAsLong());
            window.describe(new Incarnation(ended.id(), ended.predecessor(), true), window.keep());
            expiryMillis = nowMillis + RETENTION_MILLIS;
        }
    }

    void beginIncarnation() {
        if (window.incarnation().isDeleted()) {
            replace(emptyWindow(successor(), 0));
        }
    }

    /** Drops the events of a deleted incarnation if their time is over, and returns whether that needs a journal entry. */
    public boolean removeExpired(long nowMillis) {
        if (nowMillis >= wakeMillis()) {
            replacement = emptyWindow(successor(), 0);
        }
        return replacement != null;
    }

    /**
     * Two versions of the state have given the same numbers to different events, so neither history can continue. The
     * log goes on at a position that no reader has, which tells every reader to load the merged state.
     */
    void merge(EventLog theirs) {
        var other = theirs.window;
        if (other.end().number() > 0 && window.indexAfter(other.end()) < 0) {
            var own = window.incarnation();
            long id = own.id() == 0 || own.isDeleted() ? other.incarnation().id() : own.id();
            var base = new LogPosition(
                    id,
                    window.end().run() + other.end().run(),
                    Math.max(window.end().number(), other.end().number()) + 1);
            replacement = new EventWindow(new Incarnation(id, own.predecessor(), false), base, other.keep());
        }
    }

    private void replace(EventWindow next) {
        window = next;
        backlog.clear();
        expiryMillis = WakeTime.NEVER;
    }

    // ---- as a part of the state

    @Override
    public void load(Unpacker in) {
        int length = in.unpackArrayHeader();
        if (length == HEADER) {
            window = new EventWindow(Incarnation.read(in), LogPosition.read(in), in.unpackInt());
            expiryMillis = in.unpackLong();
        } else if (length == KEEP && in.nextType() == ValueType.ARRAY) {
            loadPlaceholders(in);
        } else if (length == KEEP) {
            in.skip();
            window.describe(window.incarnation(), in.unpackInt());
        } else {
            window.add(StoredEvent.read(length, window.last(), in));
        }
    }

    private void loadPlaceholders(Unpacker in) {
        int length = in.unpackArrayHeader();
        int count = in.unpackInt();
        var last = window.last();
        if (count < 1 || (length != 2 && (length != 1 || last == null))) {
            throw new CodecException(
                    "expected logged events, but found a count of " + count + " in " + length + " values");
        }
        long lastRun = length == 1 && last != null ? last.run() : in.unpackLong();
        window.describe(window.incarnation(), in.unpackInt());
        window.addPlaceholders(count, lastRun);
    }

    /** Writes {@code [[count, run], keep]}, without a run that the previous event has too. */
    private static void writePlaceholders(int count, long lastRun, @Nullable StoredEvent before, int keep, Packer out) {
        boolean hasRun = before == null || before.run() != lastRun;
        out.packArrayHeader(KEEP);
        out.packArrayHeader(hasRun ? 2 : 1);
        out.packInt(count);
        if (hasRun) {
            out.packLong(lastRun);
        }
        out.packInt(keep);
    }

    @Override
    public byte @Nullable [] change(StateEncoder encoder) {
        var next = replacement;
        if (next == null && added.isEmpty()) {
            return null;
        }
        return encoder.encode(out -> {
            out.packArrayHeader((addsPlaceholders ? 1 : added.size()) + (next != null || newKeep > 0 ? 1 : 0));
            if (next != null) {
                writeHeader(next, WakeTime.NEVER, out);
            } else if (newKeep > 0) {
                out.packArrayHeader(KEEP);
                out.packString("keep");
                out.packInt(newKeep);
            }
            var before = next == null ? window.last() : null;
            if (addsPlaceholders) {
                int keep = next != null ? next.keep() : newKeep > 0 ? newKeep : window.keep();
                writePlaceholders(added.size(), run, before, keep, out);
            } else {
                StoredEvent.writeAll(added, before, out);
            }
        });
    }

    private static void writeHeader(EventWindow window, long expiryMillis, Packer out) {
        out.packArrayHeader(HEADER);
        window.incarnation().write(out);
        window.base().write(out);
        out.packInt(window.keep());
        out.packLong(expiryMillis);
    }

    /** Whether the running handler has emitted an event. */
    boolean hasEdits() {
        return !added.isEmpty() || !addedRecords.isEmpty();
    }

    @Override
    public void accept() {
        if (replacement != null) {
            replace(replacement);
        } else if (newKeep > 0) {
            window.describe(window.incarnation(), newKeep);
        }
        for (var event : added) {
            backlog.add(event, window);
            if (addsPlaceholders) {
                window.addPlaceholder(event.run());
            } else {
                window.add(event);
            }
        }
        if (!addedRecords.isEmpty()) {
            unlogged = Stream.concat(unlogged.stream(), addedRecords.stream()).toList();
        }
        clearChange();
    }

    /** The failed handler has seen the positions of its events, so later events get another run. */
    @Override
    public void rollBack() {
        if (!added.isEmpty()) {
            run = 0;
        }
        clearChange();
    }

    private void clearChange() {
        addedRecords.clear();
        added.clear();
        replacement = null;
        newKeep = 0;
        addsPlaceholders = false;
    }

    @Override
    public byte @Nullable [] snapshot(StateEncoder encoder) {
        if (window.incarnation().equals(Incarnation.FIRST)) {
            return null;
        }
        return encoder.encode(out -> {
            int elements = 1;
            for (int index = 0; index < window.size(); index++) {
                elements += endsElement(index) ? 1 : 0;
            }
            out.packArrayHeader(elements);
            writeHeader(window, expiryMillis, out);
            writeEvents(out);
        });
    }

    /** Consecutive placeholders form one element. */
    private boolean endsElement(int index) {
        return index + 1 == window.size()
                || !window.get(index).isPlaceholder()
                || !window.get(index + 1).isPlaceholder();
    }

    private void writeEvents(Packer out) {
        int written = 0;
        for (int index = 0; index < window.size(); index++) {
            if (endsElement(index)) {
                var event = window.get(index);
                var before = written == 0 ? null : window.get(written - 1);
                if (event.isPlaceholder()) {
                    writePlaceholders(index + 1 - written, event.run(), before, window.keep(), out);
                } else {
                    event.write(before, out);
                }
                written = index + 1;
            }
        }
    }

    @Override
    public long wakeMillis() {
        return replacement == null ? expiryMillis : WakeTime.NEVER;
    }
}
