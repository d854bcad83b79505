package dev.casty.runtime.event;

import dev.casty.Cancellable;
import dev.casty.Events;
import dev.casty.SystemEvent;
import dev.casty.runtime.host.Descriptions;
import dev.casty.runtime.telemetry.EffectCounters.Count;
import dev.casty.runtime.telemetry.SystemListeners;
import dev.casty.runtime.time.Clock;
import dev.casty.telemetry.StuckEffect;
import java.util.List;
import java.util.Objects;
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
    private final SystemListeners listeners;

    /** Creates a bus without listeners. */
    public EventBus(String system, Clock clock, Executor executor) {
        this(system, clock, executor, new SystemListeners(clock, List.of()));
    }

    /** Creates a bus that calls subscribers on {@code executor}, and listeners synchronously. */
    public EventBus(String system, Clock clock, Executor executor, SystemListeners listeners) {
        this.executor = executor;
        this.listeners = listeners;
        this.log = new SystemEventLog(system, clock);
    }

    public void publish(SystemEvent event) {
        publish(event, null);
    }

    /** Publishes an event that concerns an actor of this class. */
    public void publish(SystemEvent event, @Nullable Class<?> actor) {
        if (!listeners.anyLogsEvents()) {
            log(event);
        }
        notify(event, actor);
    }

    /** Publishes a dead letter that has only its receiver's network address, and logs it under the receiver's path. */
    public void publishAs(String path, SystemEvent.DeadLetter event) {
        if (!listeners.anyLogsEvents()) {
            log(new SystemEvent.DeadLetter(path, event.message(), event.reason()));
        }
        notify(event, null);
    }

    /** Publishes the dead letter of a delivery, a reply or a reminder, which is always logged as a warning. */
    public void publishDeadEffect(SystemEvent.DeadLetter event, Class<?> actor) {
        count(actor, Count.DEAD_LETTERS, 1);
        warn(
                actor,
                Descriptions.name(event.message()) + " for " + event.path() + " was dead-lettered: "
                        + event.reason()
                        + ". It is not retried automatically. Fix the cause, then resend or drop the stored dead"
                        + " letters");
        notify(event, actor);
    }

    /** Adds to a metric of an actor class. */
    public void count(Class<?> actor, Count count, int amount) {
        listeners.effectCounters().add(actor, count, amount);
    }

    /** Reports an effect that is stuck in an actor of this class. */
    public void publishStuck(StuckEffect effect, Class<?> actor) {
        warn(actor, effect + ". It stays pending until the cause is fixed or its retry policy ends it");
        listeners.effectStuck(effect);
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
    private void log(SystemEvent event) {
        try {
            log.log(event);
        } catch (RuntimeException | Error e) {
            LoggerFactory.getLogger(EventBus.class)
                    .warn(
                            "{} of {} could not be logged: a {} was thrown. Supervision is not affected."
                                    + " Fix the toString() or getMessage() of the actor's exception",
                            event.getClass().getSimpleName(),
                            event.path(),
                            e.getClass().getName());
        }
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
