package dev.casty.runtime.durable.effects;

import dev.casty.SystemEvent;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.EffectHost;
import dev.casty.runtime.durable.effects.context.FailureTracker.Subject;
import dev.casty.runtime.durable.effects.context.InboxItem;
import dev.casty.runtime.durable.effects.wakeup.WakeUpPoller;
import dev.casty.runtime.durable.parts.Reminder;
import dev.casty.runtime.durable.parts.Reminders;
import dev.casty.telemetry.MessageInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Fires a durable actor's due reminders, earliest first. A reminder ends with its handler's change, so it fires again
 * if the handler fails. Confined to the actor's thread.
 *
 * <p>Reminders and the mailbox take turns. In its turn each due reminder fires once, up to {@value #MAX_PER_TURN} of
 * them; then one message from the mailbox is handled.
 */
final class ReminderRunner {
    private static final int MAX_PER_TURN = 16;
    /** Covers a time server's corrections and the skew between two nodes. */
    private static final long CLOCK_TOLERANCE_MILLIS = 300_000;

    private final Activation activation;
    private final Reminders reminders;
    private final ActivationTimer timer;

    private final List<String> firedInTurn = new ArrayList<>();
    private @Nullable Firing latest;
    private boolean hasJustFired;
    private boolean waitsForMailbox;
    private int parkedRetries;

    ReminderRunner(Activation activation) {
        this.activation = activation;
        reminders = activation.parts.reminders();
        timer = new ActivationTimer(activation, this::fireNext);
    }

    /** Whether the journal's wake time is enough to fire the next reminder on time. */
    boolean isIdle() {
        return !timer.isSet() || reminders.isWakePostponed();
    }

    private boolean isQueued() {
        return latest != null && latest.isQueued();
    }

    /** Lets the actor be passivated if all of its due reminders are backing off, by setting a wake time for them. */
    void parkRetries() {
        if (isQueued() || reminders.isWakePostponed()) {
            return;
        }
        long now = activation.wallMillis();
        var due = reminders.all().takeWhile(each -> each.dueMillis() <= now).toList();
        long waitNanos = due.stream()
                .mapToLong(each -> activation.failures.waitNanos(keyOf(each)))
                .min()
                .orElse(0);
        if (waitNanos > 0) {
            parkedRetries = due.size();
            reminders.postponeWake(Math.min(activation.wakeForRetry(waitNanos), reminders.nextAfter(now)));
        }
    }

    /** Returns the number of failing reminders that the wake time covers. */
    int parkedRetries() {
        return reminders.isWakePostponed() ? parkedRetries : 0;
    }

    /** Called between two messages. */
    void afterMessage(boolean wasFromMailbox) {
        if (waitsForMailbox && wasFromMailbox) {
            waitsForMailbox = false;
            firedInTurn.clear();
            fireNext();
        } else if (hasJustFired) {
            hasJustFired = false;
            fireNext();
        }
    }

    /** Queues the next due reminder, if it is the reminders' turn. */
    void fireNext() {
        if (isQueued()
                || activation.isThrottled
                || activation.host.status() != EffectHost.Status.RUNNING
                || !activation.system.wakeControl().isOpen()) {
            return;
        }
        long now = activation.wallMillis();
        var due = reminders.due(now, this::mayFire);
        if (due == null) {
            firedInTurn.clear();
            scheduleIfJournalMayBeLate(now);
            return;
        }
        if (firedInTurn.size() >= MAX_PER_TURN || firedInTurn.contains(due.name())) {
            waitsForMailbox = activation.host.hasMessages();
            if (waitsForMailbox) {
                return;
            }
            firedInTurn.clear();
        }
        queue(due);
    }

    private boolean mayFire(Reminder reminder) {
        long wait = activation.failures.isEmpty() ? 0 : activation.failures.waitNanos(keyOf(reminder));
        if (wait > 0) {
            timer.setWithin(wait);
        }
        return wait <= 0 && !activation.inbox.contains(reminder); // a stashed reminder stays due in the state
    }

    /**
     * The journal stores one wake time. While an earlier one is overdue, it reports the actor only every few seconds.
     */
    private void scheduleIfJournalMayBeLate(long now) {
        long next = reminders.nextAfter(now);
        var parts = activation.parts;
        boolean mayBeHidden = parts.wakeMillis() < next
                || (parts.hasOutbox() && parts.outbox().mayBeDue());
        if (mayBeHidden && next - now <= 2 * WakeUpPoller.REPEAT_MILLIS) {
            timer.setWithin(TimeUnit.MILLISECONDS.toNanos(next - now));
        }
    }

    private void queue(Reminder due) {
        reminders.postponeWake(0);
        firedInTurn.add(due.name());
        latest = new Firing(due);
        activation.inbox.offer(latest);
    }

    /** Moves repeating reminders back, in phase, if they were advanced while the clock was ahead. */
    void correctForClock() {
        long now = activation.wallMillis();
        var ahead = reminders
                .ticking()
                .filter(each -> earliestClockMillis(each) > now)
                .toList();
        if (!ahead.isEmpty()) {
            ahead.forEach(each -> reminders.skipTo(each, now));
            activation.write();
        }
    }

    /** Arranges to reactivate the actor if the clock turns out to have been ahead before it was passivated. */
    void onPassivation() {
        var limits = reminders.ticking().mapToLong(ReminderRunner::earliestClockMillis);
        limits.max().ifPresent(activation::wakeIfClockFallsBelow);
    }

    /**
     * Returns the time before which the clock counts as corrected. Moving a series back repeats scheduled times, so
     * after a smaller step it simply waits for its next tick.
     */
    private static long earliestClockMillis(Reminder ticking) {
        long lastTick = ticking.dueMillis() - ticking.intervalMillis();
        return lastTick - Math.max(ticking.intervalMillis(), CLOCK_TOLERANCE_MILLIS);
    }

    private static String keyOf(Reminder reminder) {
        return Reminders.failureKey(reminder.name());
    }

    /** One firing of a reminder. As an effect, it learns whether the handler's change became durable. */
    final class Firing extends InboxItem implements DeferredEffect {
        private final Reminder reminder;

        Firing(Reminder reminder) {
            super(ReminderRunner.this.activation, reminder, reminder.message().type());
            this.reminder = reminder;
        }

        Instant scheduledTime() {
            return Instant.ofEpochMilli(reminder.dueMillis());
        }

        long skipMissedTicks() {
            var next = reminders.get(reminder.name());
            long now = activation.wallMillis();
            boolean isSameSeries = next != null && next.message() == reminder.message();
            return next != null && isSameSeries && next.dueMillis() <= now ? reminders.skipTo(next, now) : 0;
        }

        @Override
        protected Subject subject() {
            return new Subject(
                    keyOf(reminder), activation.path, reminder.message().nameFor(activation.type()));
        }

        /** Each tick is an effect of its own. */
        @Override
        public String effectId() {
            return keyOf(reminder) + "@" + reminder.dueMillis();
        }

        @Override
        protected boolean isPending() {
            return reminders.contains(reminder);
        }

        @Override
        protected boolean waitsHere() {
            return false;
        }

        @Override
        protected Object decode() {
            var message = reminder.message().decode(activation.type(), activation.surroundings());
            return activation.host.observe(MessageInfo.Kind.TIMER, message);
        }

        @Override
        protected void undecodable(RuntimeException cause) {
            var event = new SystemEvent.HookFailed(activation.path, "the reminder '" + reminder.name() + "'", cause);
            activation.system.events().publish(event, activation.type().actorClass());
            activation.inbox.remove(reminder);
            activation.inbox.failed(this, cause, RetryPolicy.REMINDER, false);
            timer.setWithin(0);
        }

        /** The reminder is taken before its handler runs, which may set it again. */
        @Override
        public boolean admit() {
            hasJustFired = true;
            latest = latest == this ? null : latest;
            return super.admit() && reminders.take(reminder);
        }

        /** A queued firing is never dropped, because the next reminder is queued only after {@link #admit}. */
        @Override
        public boolean discardIfCanceled() {
            boolean isCanceled = isStashed() && !isPending();
            if (isCanceled) {
                activation.inbox.remove(reminder);
            }
            return isCanceled;
        }

        @Override
        protected void consume() {
            activation.hold(this);
        }

        @Override
        public Object stash(Object element) {
            reminders.putBack(reminder);
            consume();
            return super.stash(element);
        }

        /** The failures are forgotten only when the change is durable. */
        @Override
        protected void handled() {}

        @Override
        protected void failed(Throwable cause, boolean isRefusal) {
            var terms = reminder.message().terms();
            var settings = terms != null ? terms.retry() : RetryPolicy.settingsOf(message(), activation.type());
            activation.inbox.failed(this, cause, RetryPolicy.REMINDER.with(settings), isFinal(cause, isRefusal));
        }

        /** A tick is reported but not kept, since a series that always fails would fill the state. */
        @Override
        protected void giveUp(Throwable failure, int attempts) {
            var cause = Descriptions.withRootCause(failure);
            reminders.take(reminder);
            timer.setWithin(0); // a parked firing ends without a message, after which the next one would be queued
            var outcome = reminder.intervalMillis() == 0
                    ? "it is kept as the dead letter " + activation.keepDeadLetter(reminder.message(), cause, attempts)
                    : "this tick is skipped";
            activation.write(activation.deadLetter(
                    activation.path,
                    message(),
                    "the retry policy of the reminder '" + reminder.name() + "' allows no further attempt, and "
                            + outcome + ". Last cause: " + cause));
        }

        @Override
        public void release() {
            if (!activation.failures.isEmpty()) {
                activation.failures.clear(keyOf(reminder));
            }
        }

        /** The handler may have called an external system, so it must not be repeated at the pace of restarts. */
        @Override
        public void refuse(String reason, Throwable cause) {
            if (cause instanceof JournalException) {
                activation.failures.missed(subject(), cause);
            }
        }

        @Override
        public boolean mayReleaseOnAnyThread() {
            return true;
        }
    }
}
