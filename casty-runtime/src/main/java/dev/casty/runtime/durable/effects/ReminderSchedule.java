package dev.casty.runtime.durable.effects;

import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.runtime.durable.parts.Reminder;
import dev.casty.runtime.durable.parts.Reminders;
import dev.casty.runtime.durable.parts.StoredMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sets and cancels a durable actor's reminders, as part of the running handler's change. */
public final class ReminderSchedule {
    /** A time that is never reached, yet small enough that adding an interval can't overflow. */
    private static final long LATEST_MILLIS = Long.MAX_VALUE / 4;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /** The name suffix of a due reminder that still has to fire after the start hook has replaced it. */
    private static final String OVERDUE = " (overdue)";

    private final Activation activation;
    private final Reminders reminders;

    ReminderSchedule(Activation activation) {
        this.activation = activation;
        reminders = activation.parts.reminders();
    }

    /** Sets a reminder for a point in time. An interval of zero means that it fires once. */
    public void set(String name, Instant first, Duration interval, Object message) {
        set(name, millisOf(Duration.between(Instant.EPOCH, first)), interval, message);
    }

    /** Sets a reminder for after a delay. An interval of zero means that it fires once. */
    public void set(String name, Duration delay, Duration interval, Object message) {
        if (Objects.requireNonNull(delay, "delay").isNegative()) {
            throw new IllegalArgumentException("a reminder's delay must not be negative, but was " + delay);
        }
        set(name, activation.wallMillis() + millisOf(delay), interval, message);
    }

    /** The start hook runs for each retry of an evicted actor, and must not keep replacing a deadline. */
    private boolean isKeptAtStart(String name) {
        return activation.resumedReminders.contains(name) && activation.host.status() == EffectHost.Status.STARTING;
    }

    /** Rounds up, so that a reminder is never early. */
    private static long millisOf(Duration duration) {
        long millis = Math.clamp(TimeUnit.MILLISECONDS.convert(duration), 0, LATEST_MILLIS);
        return duration.toNanosPart() % NANOS_PER_MILLI == 0 ? millis : millis + 1;
    }

    private void set(String name, long dueMillis, Duration interval, Object message) {
        if (Objects.requireNonNull(name, "name").isEmpty()) {
            throw new IllegalArgumentException("a reminder's name must not be empty");
        }
        long intervalMillis = Math.min(TimeUnit.MILLISECONDS.convert(interval), LATEST_MILLIS);
        if (intervalMillis <= 0 && !interval.isZero()) {
            throw new IllegalArgumentException(
                    "a reminder's interval must be at least a millisecond, but was " + interval);
        }
        var encoded = encode(name, message);
        if (isKeptAtStart(name)) {
            return;
        }
        // A series has no terms, or a corrected @Retry would never reach it: each tick schedules the next one.
        var stored = intervalMillis > 0
                ? encoded
                : encoded.withTerms(activation.ownTerms(DeliveryTerms.Kind.ORDINARY, message));
        long due = dueMillis;
        var existing = reminders.get(name);
        if (activation.host.status() != EffectHost.Status.STARTING) {
            reminders.cancel(name + OVERDUE);
            forgetFailures(name);
        } else if (existing != null) {
            due = replaceAtStart(existing, dueMillis, intervalMillis);
            if (existing.matches(due, intervalMillis, stored)) {
                return; // so that an activation writes nothing
            }
        }
        if (intervalMillis > 0) {
            activation.system.wakeControl().observeClock(); // so that a later correction is noticed
        }
        boolean continuesSeries = existing != null && existing.isTicking() && existing.dueMillis() == due;
        boolean isTicking = intervalMillis > 0 && (continuesSeries || due - activation.wallMillis() <= intervalMillis);
        reminders.set(name, due, intervalMillis, isTicking, stored);
    }

    /**
     * The start hook runs at every activation, including one that a due reminder has caused. It must neither shift a
     * series nor swallow the reminder that is due. Returns the time at which the replacement is due.
     */
    private long replaceAtStart(Reminder existing, long dueMillis, long intervalMillis) {
        if (intervalMillis > 0 && intervalMillis == existing.intervalMillis()) {
            return existing.dueMillis();
        }
        if (dueMillis != existing.dueMillis()) {
            activation.remindersOfStartHook = Stream.concat(
                            activation.remindersOfStartHook.stream(), Stream.of(existing.name()))
                    .collect(Collectors.toSet());
        }
        long now = activation.wallMillis();
        var overdue = existing.name() + OVERDUE;
        if (existing.dueMillis() <= now && dueMillis > now && reminders.get(overdue) == null) {
            reminders.set(overdue, existing.dueMillis(), 0, false, existing.message());
            forgetFailures(existing.name());
        }
        return dueMillis;
    }

    private StoredMessage encode(String name, Object message) {
        try {
            activation.parts.activationRecord().set(activation.host.storedSpec());
        } catch (CodecException e) {
            throw new IllegalStateException(
                    activation.path + " can't have reminders, because it could not be reactivated when one is due: "
                            + e.getMessage(),
                    e);
        }
        try {
            return activation.encode(message, activation.type());
        } catch (CodecException e) {
            throw new IllegalArgumentException(
                    "the reminder '" + name + "' of " + activation.path + " can't be stored: " + e.getMessage(), e);
        }
    }

    /** Returns whether there was a reminder of this name. */
    public boolean cancel(String name) {
        if (isKeptAtStart(name)) {
            return true;
        }
        boolean wasOverdue = reminders.cancel(name + OVERDUE);
        forgetFailures(name);
        return reminders.cancel(name) || wasOverdue;
    }

    public boolean isSet(String name) {
        return reminders.get(name) != null || reminders.get(name + OVERDUE) != null;
    }

    /** Waits for the commit, because a failing handler that sets its own reminder again must not reset its backoff. */
    private void forgetFailures(String name) {
        var failures = activation.failures;
        if (!failures.isEmpty()) {
            activation.hold(DeferredEffect.of(() -> {
                failures.clear(Reminders.failureKey(name));
                failures.clear(Reminders.failureKey(name + OVERDUE));
            }));
        }
    }
}
