package dev.casty.runtime.actor.event;

import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.time.Clock;
import dev.casty.runtime.actor.time.RateLimit;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Logs the timers that an actor loses although the actor itself lives on. Thread-safe.
 *
 * <p>Timers are told apart by the classes of their actor and their message, so an actor stores nothing for this. Once
 * a start hook has started a timer, that kind of timer is assumed to come back, and is no longer logged.
 */
public final class TimerLog {
    private static final String ADVICE = "If the message must arrive, use a reminder, or start the timer in @OnStart";

    private final SystemEventLog log;
    private final Clock clock;
    private final ConcurrentMap<Kind, Usage> usages = new ConcurrentHashMap<>();

    private record Kind(Class<?> actor, Class<?> message) {}

    private static final class Usage {
        private final RateLimit warnings = new RateLimit(1, Duration.ofMinutes(1));
        private final AtomicBoolean isAnnounced = new AtomicBoolean();
        private volatile boolean isStartedByHook;
    }

    TimerLog(SystemEventLog log, Clock clock) {
        this.log = log;
        this.clock = clock;
    }

    /** Records a timer that a start hook has started. */
    public void startedByHook(Class<?> actor, Object message) {
        var usage = usage(actor, message);
        if (!usage.isStartedByHook) {
            usage.isStartedByHook = true;
        }
    }

    /** Logs the first timer of its kind that a handler starts, because a node that crashes can't log what it loses. */
    public void startedByHandler(Class<?> actor, Object message) {
        var usage = usage(actor, message);
        if (!usage.isStartedByHook && !usage.isAnnounced.get() && usage.isAnnounced.compareAndSet(false, true)) {
            log.info(actor.getName() + " starts a timer for " + Descriptions.name(message)
                    + " in a handler. Timers don't survive a crash, a failover or a move. " + ADVICE);
        }
    }

    /** Warns of a dropped timer, at most once a minute for each kind. */
    public void dropped(Class<?> actor, String path, Object message, String reason) {
        var usage = usage(actor, message);
        int suppressed = usage.isStartedByHook ? -1 : usage.warnings.take(clock.nanoTime());
        if (suppressed >= 0) {
            log.warn(
                    TimerLog.class,
                    SystemEventLog.oneLine(path) + " has lost its timer for " + Descriptions.name(message)
                            + ", because " + reason + ". " + ADVICE
                            + ". This is logged once a minute for each actor class and message"
                            + (suppressed == 0 ? "" : "; " + suppressed + " more were lost since the last line"));
        }
    }

    private Usage usage(Class<?> actor, Object message) {
        var kind = new Kind(actor, message.getClass());
        var usage = usages.get(kind);
        return usage != null ? usage : usages.computeIfAbsent(kind, any -> new Usage());
    }
}
