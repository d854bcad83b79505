package dev.casty.cluster.routing;

import dev.casty.cluster.transport.Loop;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the targets that have recently sent to another node from being garbage-collected. An application that looks up
 * its actor for each message holds no ref in between, and a collected target takes its {@link Route} with it. The next
 * message would then need another lookup, and could overtake one that is still being forwarded after a move.
 *
 * <p>A target is retained for one to two periods. Thread-safe.
 */
public final class RecentTargets {
    /** The limit per period for asks. A pending ask refers to its target, so retaining it only saves a lookup. */
    private static final int MAX_FOR_ASKS = 10_000;
    /** The limit per period for one-way messages, which have nothing else to keep their route. */
    private static final int MAX_FOR_TELLS = 1_000_000;

    private final Loop loop;
    private final long periodNanos;
    private List<NamedTarget> current = new ArrayList<>();
    private List<NamedTarget> previous = List.of();
    private volatile int period = 1;
    private volatile int size;

    /** Creates an empty set. The period must be long enough for an actor to move. */
    public RecentTargets(Loop loop, long periodNanos) {
        this.loop = loop;
        this.periodNanos = periodNanos;
    }

    /** Retains a target that is sending a message. */
    void retain(NamedTarget target, boolean isAsk) {
        if (target.retainedIn != period && size < (isAsk ? MAX_FOR_ASKS : MAX_FOR_TELLS)) {
            add(target);
        }
    }

    private synchronized void add(NamedTarget target) {
        if (current.isEmpty() && previous.isEmpty()) {
            loop.schedule(periodNanos, this::endPeriod);
        }
        current.add(target);
        size = current.size();
        target.retainedIn = period;
    }

    private synchronized void endPeriod() {
        previous = current;
        current = new ArrayList<>();
        size = 0;
        period++;
        if (!previous.isEmpty()) {
            loop.schedule(periodNanos, this::endPeriod);
        }
    }
}
