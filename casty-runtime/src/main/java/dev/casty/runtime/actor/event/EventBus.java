package dev.casty.runtime.actor.event;

import dev.casty.Cancellable;
import dev.casty.Events;
import dev.casty.SystemEvent;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.EffectCounters.Count;
import dev.casty.runtime.actor.telemetry.SystemListeners;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import dev.casty.telemetry.StuckEffect;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Publishes system events, such as dead letters and restarts, to the log, the listeners and the subscribers. Publishing
 * never blocks and never throws.
 */
public final class EventBus implements Events {
    private final List<Subscription<?>> subscriptions = new CopyOnWriteArrayList<>();
    private final Executor executor;
    private final SystemEventLog log;
    private final Outages outages;
    private final LossLog losses;
    private final Hazards hazards;
    private final RollbackLog rollbacks;
    private final ShedLog shed;
    private final SystemListeners listeners;
    private final Set<Class<?>> keptByChildren = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> refusals = ConcurrentHashMap.newKeySet();

    /** Creates a bus for use without a system. It has no listeners, and logs every failure. */
    public EventBus(String system, Clock clock, Executor executor) {
        this(system, clock, null, executor, new SystemListeners(clock, List.of()));
    }

    /** Creates a bus that calls subscribers on {@code executor}, and listeners synchronously. */
    public EventBus(
            String system, Clock clock, @Nullable Scheduler scheduler, Executor executor, SystemListeners listeners) {
        this.executor = executor;
        this.listeners = listeners;
        log = new SystemEventLog(system, clock);
        losses = new LossLog(log, clock);
        hazards = new Hazards(log, clock);
        rollbacks = new RollbackLog(log);
        shed = new ShedLog(scheduler, executor, text -> warn(ShedLog.class, text));
        outages = new Outages(clock, scheduler, summary -> executor.execute(() -> log(summary)));
    }

    public void publish(SystemEvent event) {
        publish(event, null);
    }

    /** Publishes an event that concerns an actor of this class. */
    public void publish(SystemEvent event, @Nullable Class<?> actor) {
        if (!outages.explains(event, actor)) {
            log(event.path(), () -> log.log(event));
        }
        notify(event, actor);
    }

    /** Publishes a failure that is likely to repeat. Only the first of an outage is logged. */
    public void publishRepeated(SystemEvent.ActorFailed event, Class<?> actor, RepeatedFailure kind) {
        logRepeated(event, actor, kind);
        notify(event, actor);
    }

    /** Logs an attempt that the receiver has answered with a failure. That is no event, since no actor has failed. */
    public void logFailedAttempt(String path, Class<?> actor, Object message, Throwable cause) {
        logRepeated(new SystemEvent.ActorFailed(path, cause, message), actor, RepeatedFailure.ATTEMPT);
    }

    private void logRepeated(SystemEvent.ActorFailed event, Class<?> actor, RepeatedFailure kind) {
        long number = outages.count(actor, kind, FailureOrigin.of(event.cause()), Descriptions.describe(event.cause()));
        if (number == 1 || (number == 0 && log.admits(event))) {
            log(event.path(), () -> log.logFirst(event, actor, kind));
        }
    }

    /** Publishes that an attempt has found no handler. Only the first of an outage is logged. */
    public void publishRepeated(SystemEvent.Unhandled event, Class<?> actor) {
        var origin = new FailureOrigin(event.message().getClass(), "");
        var cause = "no handler for " + Descriptions.name(event.message());
        if (outages.count(actor, RepeatedFailure.ATTEMPT, origin, cause) <= 1) {
            log(event.path(), () -> log.log(event));
        }
        notify(event, actor);
    }

    /** Publishes a dead letter that has only its receiver's network address, and logs it under the receiver's path. */
    public void publishAs(String path, SystemEvent.DeadLetter event) {
        log(path, () -> log.log(new SystemEvent.DeadLetter(path, event.message(), event.reason())));
        notify(event, null);
    }

    /** Publishes a dead letter, and logs it only if there is a reason to log. */
    public void publishDropped(SystemEvent.DeadLetter event, Class<?> actor, @Nullable String loggedReason) {
        if (loggedReason != null) {
            log(event.path(), () -> log.log(new SystemEvent.DeadLetter(event.path(), event.message(), loggedReason)));
        }
        notify(event, actor);
    }

    /** Publishes the dead letter of a delivery, a reply or a reminder, which is always logged as a warning. */
    public void publishDeadEffect(SystemEvent.DeadLetter event, Class<?> actor) {
        publishDeadEffect(
                event,
                actor,
                "It is not retried automatically. Fix the cause, then resend or drop the stored dead letters");
    }

    /** Like {@link #publishDeadEffect}, for a message that a durable handler has refused, which is not stored. */
    public void publishRefusedEffect(SystemEvent.DeadLetter event, Class<?> actor) {
        publishDeadEffect(event, actor, "It counts as handled, and can't be resent. To have it retried, throw instead");
    }

    private void publishDeadEffect(SystemEvent.DeadLetter event, Class<?> actor, String advice) {
        count(actor, Count.DEAD_LETTERS, 1);
        warn(
                actor,
                Descriptions.name(event.message()) + " for " + event.path() + " was dead-lettered: " + event.reason()
                        + ". " + advice);
        notify(event, actor);
    }

    /** Adds to a metric of an actor class. */
    public void count(Class<?> actor, Count count, int amount) {
        listeners.effectCounters().add(actor, count, amount);
    }

    /** Publishes and counts a request that was dropped because of overload. The log has a summary. */
    public void publishShed(String path, Class<?> actor, Object message) {
        var event = new SystemEvent.RequestShed(path, message);
        count(actor, Count.SHED_REQUESTS, 1);
        log(path, () -> shed.add(event, actor));
        notify(event, actor);
    }

    /** Publishes a stuck effect of an actor of this class. The caller logs it. */
    public void publishStuck(StuckEffect effect, Class<?> sender) {
        listeners.effectStuck(effect);
        notify(new SystemEvent.EffectStuck(effect.sender(), effect), sender);
    }

    /** Warns, once for each class, of an idle keyed actor that can't be passivated because it has children. */
    public void keptByChildren(Class<?> actor, String path) {
        if (keptByChildren.add(actor)) {
            warn(
                    actor,
                    path + " is idle, but its children keep it in memory. Keyed actors of " + actor.getName()
                            + " can fill the heap this way. Stop each child when its work is done, or make it a keyed"
                            + " actor. This is logged once for each class");
        }
    }

    /** Returns true once for each class of refusal, so that it is checked and warned about only once. */
    public boolean isFirstRefusal(Class<?> exception) {
        return !refusals.contains(exception) && refusals.add(exception);
    }

    public Hazards hazards() {
        return hazards;
    }

    public RollbackLog rollbacks() {
        return rollbacks;
    }

    public LossLog losses() {
        return losses;
    }

    /** Logs the end of a problem that was logged as a warning. */
    public void info(String text) {
        log.info(text);
    }

    /** Logs a warning. The rate is limited separately for each source, such as an actor class. */
    public void warn(Class<?> source, String text) {
        log.warn(source, SystemEventLog.oneLine(text));
    }

    private void notify(SystemEvent event, @Nullable Class<?> actor) {
        listeners.event(event, actor);
        for (var subscription : subscriptions) {
            subscription.offer(event);
        }
    }

    /** An exception whose {@code toString()} throws must not prevent supervision. */
    private void log(String path, Runnable line) {
        try {
            if (!listeners.anyLogsEvents()) {
                line.run();
            }
        } catch (RuntimeException | Error e) {
            LoggerFactory.getLogger(EventBus.class)
                    .warn(
                            "An event of {} could not be logged: a {} was thrown. Supervision is not affected."
                                    + " Fix the toString() or getMessage() of the actor's exception",
                            path,
                            e.getClass().getName());
        }
    }

    private void log(Outages.Summary summary) {
        if (!listeners.anyLogsEvents()) {
            log.log(summary);
        }
    }

    /** Logs the failures and the shed requests that no summary has covered yet. Later ones are logged one by one. */
    public void close() {
        outages.close().forEach(this::log);
        shed.close();
    }

    @Override
    public <E extends SystemEvent> Cancellable subscribe(Class<E> type, Consumer<? super E> subscriber) {
        var subscription = new Subscription<>(
                Objects.requireNonNull(type, "type"), Objects.requireNonNull(subscriber, "subscriber"), executor);
        subscriptions.add(subscription);
        return () -> {
            subscription.cancel();
            subscriptions.remove(subscription);
        };
    }
}
