package dev.casty.runtime.actor.ask;

import dev.casty.AskTimeoutException;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import dev.casty.spi.ActorType;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sheds the requests that reach an overloaded actor too late. In a mailbox that keeps growing, each request reaches its handler
 * at its timeout or later, so the actor stays busy and no caller gets a reply. Thread-safe.
 *
 * <p>Nothing is shed until requests <i>keep</i> arriving late, so a burst that completes in time is never affected. From then on,
 * a request must have a margin of time left, which grows for as long as requests fall short of it. The backlog of an outage
 * drains faster than the margin grows. Under a lasting overload, the margin reaches half of the timeout.
 */
public final class LoadShedder {
    /** How long requests must keep arriving late before any is shed. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The most that one late request counts for, so that occasional ones don't look like a lasting overload. */
    private static final long MAX_STEP_NANOS = GRACE_NANOS / 2;

    private final Clock clock;
    private final EventBus events;
    private final Map<Traffic, Margin> margins = new ConcurrentHashMap<>();

    private static final int STRIPES = 1 << 10;
    private static final int WHOLE_CLASS = -1;

    /**
     * The requests that share a margin. Those that pass their actor's margin must pass that of its class too, because each of many actors may get
     * only one. A margin doesn't span very different timeouts, so that impatient callers don't cause the others to be shed.
     *
     * @param stripe a hash of the actor's path, or {@link #WHOLE_CLASS}
     */
    private record Traffic(Class<?> actorClass, int stripe, long timeoutMagnitude) {}

    public LoadShedder(Clock clock, EventBus events) {
        this.clock = clock;
        this.events = events;
    }

    /** Whether an ask to this class may be rejected because of overload. */
    public static boolean mayReject(@Nullable ActorType<?, ?> type) {
        return type != null && type.durable();
    }

    /** Fails an ask that is about to reach its handler if it is too late, and returns whether it was. */
    public boolean sheds(Ask ask) {
        var deadline = ask.sheddingDeadline();
        // Shedding an ask whose load is paid for would leave the journal busy, and no caller served.
        boolean isShed =
                deadline != null && !(ask.wasLoadedFor() && deadline.nanosLeft() > 0) && excludes(ask, deadline);
        if (isShed) {
            publish(ask);
            ask.fail(() -> OutcomeCodec.shed(ask.asked().path(), ask.message()));
        }
        return isShed;
    }

    /** Whether a call that is about to reach its handler is too late, and must be handled as its own withdrawal. */
    public boolean withdraws(DeliveredMessage call) {
        var deadline = call.deadlineAt(clock.nanoTime());
        boolean isShed = deadline != null && excludes(call, deadline);
        if (isShed) {
            publish(call);
        }
        return isShed;
    }

    private void publish(Ask ask) {
        events.publishShed(ask.asked().path(), ask.asked().actorClass(), ask.message());
    }

    // ---- before a load

    /** Whether an ask needs no load if it is too late. One with an origin belongs to a retried handler, which would lose an attempt. */
    public static boolean mayShedBeforeLoad(Ask ask, ActorType<?, ?> receiver) {
        return mayReject(receiver)
                && ask.origin() == null
                && !(ask.message() instanceof RuntimeRequest)
                && ask.sheddingDeadline() != null;
    }

    /** Returns true for an ask with so much time left that it needs no {@link #shedsBeforeLoad}. */
    public static boolean admitsToLoad(Ask ask) {
        var deadline = ask.sheddingDeadline();
        boolean hasTime = deadline == null || !deadline.isLate();
        if (hasTime) {
            ask.markLoadedFor();
        }
        return hasTime;
    }

    /** Returns null for an ask that is never shed. */
    public static @Nullable Duration timeoutOf(Ask ask) {
        var deadline = ask.sheddingDeadline();
        return deadline == null ? null : Duration.ofNanos(deadline.timeoutNanos());
    }

    /**
     * Like {@link #sheds}, for an ask whose receiver has yet to read its state. Only the state can tell whether a {@code once} request
     * has had an effect before, so such a request is not rejected. It times out instead, which claims nothing.
     *
     * @param loadNanos how long the load may take, if the journal is overloaded
     */
    public boolean shedsBeforeLoad(Ask ask, long loadNanos, Scheduler scheduler) {
        var deadline = ask.sheddingDeadline();
        if (deadline == null || !((deadline.isLate() && deadline.nanosLeft() < loadNanos) || excludes(ask, deadline))) {
            ask.markLoadedFor();
            return false;
        }
        publish(ask);
        if (ask.tag() == null) {
            ask.fail(() -> OutcomeCodec.shed(ask.asked().path(), ask.message()));
        } else {
            var text = ask.asked().path() + " was too overloaded to look up " + Descriptions.name(ask.message())
                    + " in time. Repeat it with the same id";
            scheduler.schedule(Math.max(0, deadline.nanosLeft()), () -> ask.fail(() -> new AskTimeoutException(text)));
        }
        return true;
    }

    // ---- margins

    private boolean excludes(Ask ask, Deadline deadline) {
        return deadline.isLate()
                && (excludes(ask, Math.floorMod(ask.asked().path().hashCode(), STRIPES), deadline)
                        || excludes(ask, WHOLE_CLASS, deadline));
    }

    private boolean excludes(Ask ask, int stripe, Deadline deadline) {
        var traffic = new Traffic(ask.asked().actorClass(), stripe, Long.highestOneBit(deadline.timeoutNanos()));
        return margins.computeIfAbsent(traffic, _ -> new Margin()).excludes(deadline);
    }

    private final class Margin {
        /** How long the overload has lasted beyond the grace period, which is twice the margin. */
        private long overloadNanos = -GRACE_NANOS;

        private long lastLateNanos = clock.nanoTime();

        synchronized boolean excludes(Deadline deadline) {
            long gapNanos = clock.nanoTime() - lastLateNanos;
            if (gapNanos > deadline.timeoutNanos()) {
                overloadNanos = -GRACE_NANOS;
            }
            if (deadline.nanosLeft() > Math.max(0, overloadNanos / 2)) {
                return false;
            }
            lastLateNanos += gapNanos;
            overloadNanos += Math.min(gapNanos, MAX_STEP_NANOS);
            return overloadNanos > 0;
        }
    }
}
