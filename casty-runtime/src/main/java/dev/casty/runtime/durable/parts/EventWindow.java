package dev.casty.runtime.durable.parts;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive events of one incarnation, bounded by count and by size. An actor's {@link EventLog} is such a window, and
 * each node with readers has a copy. Not thread-safe.
 */
public final class EventWindow {
    /** Leaves room for the actor's fields in a snapshot, which replicas limit to 4 MiB by default. */
    static final int MAX_BYTES = 1 << 20;

    private final List<@Nullable StoredEvent> events = new ArrayList<>();

    private final int maxBytes;

    private Incarnation incarnation;
    private int keep;

    /** The index of the oldest event. The slots before it are removed in bulk. */
    private int first;

    private long baseRun;
    private long baseNumber;
    private int bytes;

    /** Creates an empty window whose first event will follow {@code base}. */
    public EventWindow(Incarnation incarnation, LogPosition base, int keep) {
        this(incarnation, base, keep, MAX_BYTES);
    }

    EventWindow(Incarnation incarnation, LogPosition base, int keep, int maxBytes) {
        this.maxBytes = maxBytes;
        this.incarnation = incarnation;
        this.keep = keep;
        baseRun = base.run();
        baseNumber = base.number();
    }

    public Incarnation incarnation() {
        return incarnation;
    }

    public int keep() {
        return keep;
    }

    /** Updates the description of the events that the window has. */
    public void describe(Incarnation current, int currentKeep) {
        incarnation = current;
        keep = currentKeep;
    }

    public int size() {
        return events.size() - first;
    }

    /** Returns the position before the oldest event. */
    public LogPosition base() {
        return positionAfter(0);
    }

    /**
     * Returns what {@link #base} would be without placeholders, which hide the size of their events.
     *
     * @param newest this window, or one with the same end that has the events themselves
     */
    public LogPosition baseBySizesOf(EventWindow newest) {
        if (newest.bytes <= MAX_BYTES) {
            return base();
        }
        int kept = 0;
        for (long total = 0; kept < size(); kept++) {
            total += newest.get(newest.size() - 1 - kept).size();
            if (total > MAX_BYTES) {
                return newest.positionAfter(newest.size() - kept);
            }
        }
        return base();
    }

    /** Returns the position of the newest event. */
    public LogPosition end() {
        return positionAfter(size());
    }

    /** Returns the position after this many of the window's events. */
    public LogPosition positionAfter(int count) {
        long number = baseNumber + count;
        return number == 0
                ? incarnation.start()
                : new LogPosition(
                        incarnation.id(), count == 0 ? baseRun : get(count - 1).run(), number);
    }

    /** Returns the index of the event that follows a position, up to {@link #size}, or -1 if the window lacks it. */
    public int indexAfter(LogPosition position) {
        long index = position.number() - baseNumber;
        boolean isInside = index >= 0
                && index <= size()
                && incarnation.owns(position)
                && (position.number() == 0 || positionAfter((int) index).equals(position));
        return isInside ? (int) index : -1;
    }

    @SuppressWarnings("NullAway") // only the slots before the first event are null
    public StoredEvent get(int index) {
        return events.get(first + index);
    }

    public @Nullable StoredEvent last() {
        return size() == 0 ? null : events.getLast();
    }

    /** Returns the events from an index on that fit into a size, and at least one if there is any. */
    public List<StoredEvent> slice(int from, int sliceBytes) {
        var slice = new ArrayList<StoredEvent>();
        int left = sliceBytes;
        for (int index = from; index < size() && (slice.isEmpty() || get(index).size() <= left); index++) {
            slice.add(get(index));
            left -= get(index).size();
        }
        return slice;
    }

    /** Adds an event, and drops the oldest ones that no longer fit. */
    public void add(StoredEvent event) {
        events.add(event);
        bytes += event.size();
        while (size() > 1 && (size() > keep || bytes > maxBytes)) {
            dropOldest();
        }
    }

    /** Adds placeholders, of which the last one has the given run. */
    void addPlaceholders(int count, long run) {
        var unknown = StoredEvent.placeholder(StoredEvent.UNKNOWN_RUN);
        int skipped = Math.max(0, count - maxBytes / unknown.size() - 1); // they would be dropped at once
        if (skipped > 0) {
            dropUpTo(Long.MAX_VALUE);
            baseNumber += skipped;
        }
        for (int index = skipped + 1; index < count; index++) {
            add(unknown);
        }
        addPlaceholder(run);
    }

    /** Consecutive placeholders of a run share one object. */
    void addPlaceholder(long run) {
        var last = last();
        add(last != null && last.isPlaceholder() && last.run() == run ? last : StoredEvent.placeholder(run));
    }

    /** Whether only the event log has some of the events from an index on. */
    public boolean hasPlaceholdersFrom(int index) {
        return IntStream.range(index, size()).anyMatch(each -> get(each).isPlaceholder());
    }

    /** Whether this window has all events that follow a position. */
    boolean hasEventsAfter(LogPosition position) {
        int index = indexAfter(position);
        return index >= 0 && !hasPlaceholdersFrom(index);
    }

    public EventWindow copy() {
        var copy = new EventWindow(incarnation, new LogPosition(incarnation.id(), baseRun, baseNumber), keep, maxBytes);
        copy.events.addAll(events.subList(first, events.size()));
        copy.bytes = bytes;
        return copy;
    }

    /** Drops the events whose number is at most this one. */
    void dropUpTo(long number) {
        while (size() > 0 && baseNumber < number) {
            dropOldest();
        }
    }

    private void dropOldest() {
        var oldest = get(0);
        events.set(first++, null);
        bytes -= oldest.size();
        baseRun = oldest.run();
        baseNumber++;
        if (first > size()) {
            events.subList(0, first).clear();
            first = 0;
        }
    }
}
