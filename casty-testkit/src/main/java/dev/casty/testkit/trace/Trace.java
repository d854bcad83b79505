package dev.casty.testkit.trace;

import dev.casty.testkit.nondeterminism.NondeterminismScanner;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The bounded log of messages and faults in one simulation run. An untraced run uses an instance that discards its
 * events, so that tracing doesn't change what a seed does. Not thread-safe.
 */
public final class Trace {
    /** Bounds the memory of a long test. A trace shows far fewer lines. */
    private static final int MAX_EVENTS = 10_000;

    private final LongSupplier nanos;
    private final boolean isRecording;
    private final Deque<TraceEvent> events = new ArrayDeque<>();
    private final SequencedMap<Long, TracedMessage> messages = new LinkedHashMap<>();
    private final Set<Class<?>> actors = new LinkedHashSet<>();
    private long nextNumber;

    /**
     * Creates an empty trace.
     *
     * @param nanos supplies the virtual time
     * @param isRecording whether events are recorded or discarded
     */
    public Trace(LongSupplier nanos, boolean isRecording) {
        this.nanos = nanos;
        this.isRecording = isRecording;
    }

    /** Returns a listener that adds one system's events to this trace. */
    public TraceRecorder recorder(String nodeSuffix) {
        return new TraceRecorder(this, nodeSuffix);
    }

    /** Adds a free-text event, such as a crash. */
    public void note(String text) {
        if (isRecording) {
            add(new TraceEvent.Note(nanos.getAsLong(), text));
        }
    }

    void actorStarted(Class<?> actor) {
        actors.add(actor);
    }

    /** Describes the nondeterministic calls in the classes of the actors that have started. */
    public List<String> nondeterministicCalls() {
        return actors.stream()
                .flatMap(each -> NondeterminismScanner.scan(each).stream())
                .toList();
    }

    boolean isRecording() {
        return isRecording;
    }

    long nextNumber() {
        return nextNumber++;
    }

    TracedMessage sent(TracedMessage traced) {
        messages.put(traced.number, traced);
        if (messages.size() > MAX_EVENTS) {
            messages.pollFirstEntry();
        }
        add(new TraceEvent.Sent(nanos.getAsLong(), traced));
        return traced;
    }

    private void add(TraceEvent event) {
        events.addLast(event);
        if (events.size() > MAX_EVENTS) {
            events.removeFirst();
        }
    }

    /** Returns the exchange with this number, or null if it is too old. */
    @Nullable
    TracedMessage message(long number) {
        return messages.get(number);
    }

    void handlerStarted(TracedMessage traced) {
        traced.hasStarted = true;
        add(new TraceEvent.Started(nanos.getAsLong(), traced, traced.to));
    }

    void answered(TracedMessage traced, String outcome) {
        add(new TraceEvent.Answered(nanos.getAsLong(), traced, outcome));
    }

    /** Formats the trace with one line per event. */
    public String format() {
        return new TraceFormatter(List.copyOf(events)).format();
    }
}
