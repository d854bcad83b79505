package dev.casty.runtime.actor.event;

import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.RateLimit;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Logs the work and the messages that an actor loses without a failure, at most once a minute for each kind. Thread-safe.
 *
 * <p>Timers and watches are identified by the classes of their actor and their message, so an actor stores nothing for this. Once a
 * start hook has started one, its kind is assumed to come back whenever the hook runs again.
 */
public final class LossLog {
    private static final String HOOK_ADVICE =
            "After a crash or a failover, @OnStart runs only when the actor is next activated. To activate it"
                    + " without a message, use a reminder";

    private final SystemEventLog log;
    private final Clock clock;
    private final ConcurrentMap<Kind, Usage> usages = new ConcurrentHashMap<>();
    private final ConcurrentMap<Class<?>, RateLimit> replacements = new ConcurrentHashMap<>();
    private final ConcurrentMap<Class<?>, RateLimit> callbacks = new ConcurrentHashMap<>();
    private final ConcurrentMap<Class<?>, RateLimit> refusals = new ConcurrentHashMap<>();

    /** The source of a message that ends with the actor's activation. */
    public enum Source {
        TIMER("timer", "Timers", "If the message must arrive, use a reminder"),
        SUBSCRIPTION("subscription", "Subscriptions", "Store the position, and subscribe from it in @OnStart"),
        WATCH("watch", "Watches", "Watch again in @OnStart, and use a reminder to activate the actor after a crash");

        private final String noun;
        private final String plural;
        private final String advice;

        Source(String noun, String plural, String advice) {
            this.noun = noun;
            this.plural = plural;
            this.advice = advice;
        }
    }

    private record Kind(Source source, Class<?> actor, Class<?> message) {}

    private static final class Usage {
        private final RateLimit warnings = new RateLimit(1, Duration.ofMinutes(1));
        private final AtomicBoolean isAnnounced = new AtomicBoolean();
        private volatile boolean isStartedByHook;

        boolean announce() {
            return !isAnnounced.get() && isAnnounced.compareAndSet(false, true);
        }
    }

    LossLog(SystemEventLog log, Clock clock) {
        this.log = log;
        this.clock = clock;
    }

    /**
     * Records a timer or a watch that a start hook has started.
     *
     * @param isActivatedOnDemand whether the actor stays inactive after a crash, which is then logged once
     */
    public void startedByHook(Source source, Class<?> actor, Object message, boolean isActivatedOnDemand) {
        var usage = usage(source, actor, message);
        if (!usage.isStartedByHook) {
            usage.isStartedByHook = true;
        }
        if (isActivatedOnDemand && usage.announce()) {
            log.info(describeStart(source, actor, message) + " in a start hook. " + HOOK_ADVICE);
        }
    }

    /** Logs the first of its kind that a handler starts, because a node that crashes can't log what it loses. */
    public void startedByHandler(Source source, Class<?> actor, Object message) {
        var usage = usage(source, actor, message);
        if (!usage.isStartedByHook && usage.announce()) {
            log.info(describeStart(source, actor, message) + " in a handler. " + source.plural
                    + " don't survive a crash, a failover or a move. " + source.advice);
        }
    }

    private static String describeStart(Source source, Class<?> actor, Object message) {
        return actor.getName() + " starts a " + source.noun + " for " + Descriptions.name(message);
    }

    /**
     * Warns of a dropped timer or watch, at most once a minute for each kind.
     *
     * @param startsAgain whether the actor's start hook is about to run again
     */
    public void dropped(
            Source source, Class<?> actor, String path, Object message, String reason, boolean startsAgain) {
        var usage = usage(source, actor, message);
        int suppressed = startsAgain && usage.isStartedByHook ? -1 : usage.warnings.take(clock.nanoTime());
        if (suppressed >= 0) {
            log.warn(
                    LossLog.class,
                    SystemEventLog.oneLine(path) + " has lost its " + source.noun + " for " + Descriptions.name(message)
                            + ", because " + reason + ". "
                            + (usage.isStartedByHook && source == Source.WATCH
                                    ? "Its start hook can watch again at its next activation"
                                    : source.advice)
                            + ". This is logged once a minute for each actor class and message"
                            + (suppressed == 0 ? "" : "; " + suppressed + " more were lost since the last line"));
        }
    }

    /** Warns, at most once a minute for each class, that a rollback ends an actor's children and callbacks. */
    public void replaced(Class<?> actor, String path) {
        if (isDue(replacements, actor)) {
            log.warn(
                    LossLog.class,
                    SystemEventLog.oneLine(path)
                            + " needs a new instance after a rollback. Its children stop, and its pending"
                            + " callbacks can no longer change its fields. To keep them, persist every field of "
                            + actor.getName()
                            + " or pass it to the constructor, or refuse before changing anything. This is logged once"
                            + " a minute for each actor class");
        }
    }

    /**
     * Logs that the callbacks of a {@code pipeToSelf} will never run.
     *
     * @param outlivesInstance whether the actor's state may go on waiting for them, which makes this a warning
     */
    public void droppedCallback(Class<?> actor, String path, String reason, boolean outlivesInstance) {
        if (!isDue(callbacks, actor)) {
            return;
        }
        var text = SystemEventLog.oneLine(path) + " drops a pending pipeToSelf callback, because " + reason
                + ". If the result must be handled, use ctx.call or ctx.deliverTo from a durable actor, or resume the"
                + " work in @OnStart. This is logged once a minute for each actor class";
        if (outlivesInstance) {
            log.warn(LossLog.class, text);
        } else {
            log.info(text);
        }
    }

    /** Returns the reason for the log line of a refused {@code send}, or null if its class has had one within a minute. */
    public @Nullable String reasonToLogRefusal(Class<?> actor, String reason) {
        return isDue(refusals, actor) ? reason + ". This is logged once a minute for each actor class" : null;
    }

    private boolean isDue(ConcurrentMap<Class<?>, RateLimit> limits, Class<?> actor) {
        var limit = limits.computeIfAbsent(actor, _ -> new RateLimit(1, Duration.ofMinutes(1)));
        return limit.take(clock.nanoTime()) >= 0;
    }

    private Usage usage(Source source, Class<?> actor, Object message) {
        var kind = new Kind(source, actor, message.getClass());
        var usage = usages.get(kind);
        return usage != null ? usage : usages.computeIfAbsent(kind, _ -> new Usage());
    }
}
