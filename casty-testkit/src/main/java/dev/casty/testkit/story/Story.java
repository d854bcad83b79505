package dev.casty.testkit.story;

import dev.casty.testkit.sight.BlindSpots;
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
public final class Story {
    /** Bounds the memory of a long test. A trace shows far fewer lines. */
    private static final int MAX_HAPPENINGS = 10_000;

    private final LongSupplier nanos;
    private final boolean isKept;
    private final Deque<Happening> happenings = new ArrayDeque<>();
    private final SequencedMap<Long, Exchange> exchanges = new LinkedHashMap<>();
    private final Set<Class<?>> actors = new LinkedHashSet<>();
    private long nextNumber;

    /**
     * Creates an empty trace.
     *
     * @param nanos supplies the virtual time
     * @param isKept whether events are recorded or discarded
     */
    public Story(LongSupplier nanos, boolean isKept) {
        this.nanos = nanos;
        this.isKept = isKept;
    }

    /** Returns a listener that adds one system's events to this trace. */
    public Witness witness(String place) {
        return new Witness(this, place);
    }

    /** Adds a free-text event, such as a crash. */
    public void note(String text) {
        if (isKept) {
            add(new Happening.Noted(nanos.getAsLong(), text));
        }
    }

    void started(Class<?> actor) {
        actors.add(actor);
    }

    /** Describes the nondeterministic calls in the classes of the actors that have started. */
    public List<String> blindSpots() {
        return actors.stream().flatMap(each -> BlindSpots.of(each).stream()).toList();
    }

    boolean isKept() {
        return isKept;
    }

    long nextNumber() {
        return nextNumber++;
    }

    Exchange sent(Exchange exchange) {
        exchanges.put(exchange.number, exchange);
        if (exchanges.size() > MAX_HAPPENINGS) {
            exchanges.pollFirstEntry();
        }
        add(new Happening.Sent(nanos.getAsLong(), exchange));
        return exchange;
    }

    private void add(Happening happening) {
        happenings.addLast(happening);
        if (happenings.size() > MAX_HAPPENINGS) {
            happenings.removeFirst();
        }
    }

    /** Returns the exchange with this number, or null if it is too old. */
    @Nullable
    Exchange exchange(long number) {
        return exchanges.get(number);
    }

    void begun(Exchange exchange) {
        exchange.begun = true;
        add(new Happening.Begun(nanos.getAsLong(), exchange, exchange.to));
    }

    void answered(Exchange exchange, String outcome) {
        add(new Happening.Answered(nanos.getAsLong(), exchange, outcome));
    }

    /** Formats the trace with one line per event. */
    public String tell() {
        return new Teller(List.copyOf(happenings)).tell();
    }
}
