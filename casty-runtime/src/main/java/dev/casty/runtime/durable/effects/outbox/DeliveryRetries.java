package dev.casty.runtime.durable.effects.outbox;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.MailboxFullException;
import dev.casty.UnhandledMessageException;
import dev.casty.codec.CodecException;
import dev.casty.journal.JournalException;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.delivery.QueueTicket;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.failure.AttemptOutcome.Reason;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.retry.AttemptHistory;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.FailureTracker.Subject;
import dev.casty.runtime.durable.raw.RequiredComponentException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Applies the retry policy to the failed attempts of an {@link OutboxSender}. Confined to the actor's thread. */
final class DeliveryRetries {
    /** More than ten minutes, after which no copy of a call is still in transit to a receiver that is gone. */
    private static final int MAX_WITHDRAWALS_IF_GONE = 40;

    /**
     * How long a lost attempt is waited for if the receiver doesn't exist, and so can't record that it must reject it.
     * Nodes buffer a message for seconds, and ignore a peer that has been paused for longer than that.
     */
    private static final long LOST_ATTEMPT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final long GIVE_UP_RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Activation activation;
    private final OutboxSender sender;

    DeliveryRetries(Activation activation, OutboxSender sender) {
        this.activation = activation;
        this.sender = sender;
    }

    /**
     * Records the failure of a delivery's latest attempt, and makes its channel back off.
     *
     * @param isCurrentRound false if an earlier failure has already ended the attempt's round
     */
    void failed(Destination destination, PendingDelivery delivery, AttemptOutcome outcome, boolean isCurrentRound) {
        if (outcome instanceof AttemptOutcome.Rejected rejected && rejected.reason() == Reason.WAITING) {
            waitsForPermit(destination, delivery, rejected.ticket(), isCurrentRound);
            return;
        }
        var failure = Objects.requireNonNull(outcome.cause(), "cause");
        if (isHandlerFailure(failure)) {
            delivery.entry.discardTicket();
        }
        var subject = Subject.of(delivery.entry, destination.receiver.path(), destination.type);
        destination.hasStopped |= failure instanceof ActorStoppedException;
        // Nothing can take the name of an actor that has none.
        boolean isGone = failure instanceof ActorStoppedException && !destination.receiver.hasLastingPath();
        boolean isMissing =
                delivery.storedKind() == DeliveryTerms.Kind.TO_EXISTING && outcome.isRejected(Reason.MISSING);
        boolean isAnswered = isGone || isMissing || isHandlerFailure(failure);
        delivery.hasLostAttempt |= !isAnswered && !(failure instanceof MailboxFullException);
        if (delivery.givingUpFor != null) {
            boolean mayBeCreated =
                    isMissing && activation.nanoTime() - delivery.givingUpSinceNanos < LOST_ATTEMPT_NANOS;
            boolean isSettled = isAnswered && !mayBeCreated;
            delivery.finalFailure = isSettled ? delivery.givingUpFor : null;
            backOff(destination, isSettled ? 0 : GIVE_UP_RETRY_NANOS);
        } else if (isAnswered) {
            var terms = sender.terms.of(destination, delivery);
            boolean isPermanent = outcome instanceof AttemptOutcome.Failed failed && failed.isPermanent();
            boolean isLast = (isPermanent || isGone || isMissing || outcome.isRejected(Reason.GIVEN_UP))
                    && !terms.kind().isNeverGivenUp();
            var attempts =
                    activation.failures.failed(subject, policy(destination, delivery, terms, failure), isLast, failure);
            if (attempts.isExhausted()) {
                delivery.hasLostAttempt &= !outcome.isRejected(Reason.GIVEN_UP);
                giveUp(destination, delivery, Descriptions.withRootCause(failure), attempts);
            }
            backOff(destination, attempts);
        } else if (isCurrentRound && Objects.requireNonNull(destination.channel.head()).givingUpFor != null) {
            backOff(destination, GIVE_UP_RETRY_NANOS); // the head's history is exhausted, so it has no backoff left
        } else if (isCurrentRound) {
            var head = Objects.requireNonNull(destination.channel.head(), "head");
            var attempts = activation.failures.missed(
                    Subject.of(head.entry, destination.receiver.path(), destination.type), failure);
            if (failure instanceof ActorStoppedException
                    && attempts.misses() > MAX_WITHDRAWALS_IF_GONE
                    && sender.isWithdrawn(head)) {
                head.finalFailure = Descriptions.withRootCause(failure);
            }
            backOff(destination, attempts);
        }
    }

    /** Waiting is no failure. It also shows that the receiver is reachable, so earlier misses no longer count. */
    private void waitsForPermit(
            Destination destination, PendingDelivery delivery, @Nullable QueueTicket ticket, boolean isCurrentRound) {
        delivery.entry.discardTicket();
        destination.headAtLastSweep = null;
        var history = activation.failures.isEmpty() ? null : activation.failures.of(delivery.entry.id());
        if (history != null && history.attempts().failures() == 0) {
            activation.failures.clear(delivery.entry);
        }
        if (isCurrentRound) {
            backOff(destination, ticket == null ? 0 : sender.parking().park(destination, delivery, ticket));
        }
    }

    /** A dead letter must never be handled, so a durable receiver first has to fence off any attempt that is lost. */
    private void giveUp(Destination destination, PendingDelivery delivery, String cause, AttemptHistory attempts) {
        delivery.attempts = attempts.total();
        if (delivery.hasLostAttempt && needsFence(destination, delivery)) {
            delivery.givingUpFor = cause;
            delivery.givingUpSinceNanos = activation.nanoTime();
        } else {
            delivery.finalFailure = cause;
        }
    }

    private static boolean needsFence(Destination destination, PendingDelivery delivery) {
        return destination.channel.isPipelined() && !delivery.entry.message().isCall();
    }

    /** Whether the message reached a handler, or never can. Other failures say nothing about the message. */
    private static boolean isHandlerFailure(Throwable failure) {
        return failure instanceof UnhandledMessageException
                || isUndecodable(failure)
                || (failure instanceof ActorFailedException && !(failure.getCause() instanceof JournalException));
    }

    private static boolean isUndecodable(Throwable failure) {
        return !(failure instanceof RequiredComponentException) // retried until a release has the component
                && (failure instanceof CodecException || failure.getCause() instanceof CodecException);
    }

    private RetryPolicy policy(
            Destination destination, PendingDelivery delivery, DeliveryTerms terms, Throwable failure) {
        boolean isCall = delivery.entry.message().isCall();
        if (isUndecodable(failure) && !(isCall && sender.calls().waitsForever(delivery.entry))) {
            return RetryPolicy.of(sender.terms.whenUndecodable(destination, terms));
        }
        var policy = RetryPolicy.of(terms);
        return isCall ? policy.withoutLimits() : policy; // a call's deadline is its limit
    }

    private void backOff(Destination destination, long nanos) {
        destination.channel.backOff();
        if (destination.retry == null) {
            destination.retry = new ActivationTimer(activation, () -> retry(destination));
        }
        destination.retry.cancel();
        destination.retry.setWithin(nanos);
    }

    /** The stored wake time is a wall-clock time, so a delivery that keeps failing must not depend on it. */
    private void backOff(Destination destination, AttemptHistory attempts) {
        backOff(destination, attempts.isExhausted() ? 0 : attempts.waitNanos(activation.nanoTime()));
        var head = destination.channel.head();
        if (attempts.total() > 1 && head != null && activation.parts.outbox().wakeImmediately(head.entry.sequence())) {
            activation.write();
        }
    }

    /** Resumes a recovered channel, after the rest of the backoff that an earlier activation has begun. */
    void resume(Destination destination) {
        var head = destination.channel.head();
        var failing = head == null ? null : activation.failures.of(head.entry.id());
        if (head != null && failing != null && failing.attempts().isExhausted() && needsFence(destination, head)) {
            giveUp(destination, head, failing.lastCause(), failing.attempts());
        }
        // An earlier activation may have found the receiver stopped, and been evicted before it could reactivate it.
        destination.hasStopped |= failing != null && failing.attempts().misses() > 0;
        long wait = head == null ? 0 : activation.failures.waitNanos(head.entry.id());
        if (wait > 0) {
            backOff(destination, wait);
        } else {
            retry(destination);
        }
    }

    /** Starts a new round without waiting for the backoff. */
    void retryNow(Destination destination) {
        if (destination.retry != null) {
            destination.retry.cancel();
        }
        retry(destination);
    }

    private void retry(Destination destination) {
        destination.parkedUntilMillis = WakeTime.NEVER;
        sender.interruptParking();
        var head = destination.channel.head();
        if (head != null && staysParked(destination, head)) {
            return;
        } else if (head == null || !destination.hasStopped) {
            destination.channel.resume();
            sender.sendNext(destination);
            return;
        }
        destination.channel.backOff();
        int round = destination.channel.round();
        Consumer<ActorEndpoint> onFound = activation.betweenMessages(found -> {
            if (destination.channel.round() == round) {
                destination.receiver = found;
                destination.hasStopped = false;
                retry(destination);
            }
        });
        var storedSpec = head.entry.sequence().storedSpec();
        activation.receivers.locate(destination.receiver, destination.type, storedSpec, onFound);
    }

    /** Returns whether a rejected delivery must not be attempted. It is given up once its policy would have ended it. */
    private boolean staysParked(Destination destination, PendingDelivery head) {
        var parked = head.givingUpFor != null || activation.failures.isEmpty()
                ? null
                : activation.failures.ifParked(head.entry.id());
        if (parked == null || sender.isWithdrawn(head)) {
            return false;
        } else if (!parked.attempts().isExhausted()) {
            backOff(destination, parked.attempts().waitNanos(activation.nanoTime()));
            return true;
        }
        giveUp(destination, head, parked.lastCause(), parked.attempts());
        if (head.finalFailure != null) {
            sender.advance(destination);
        }
        return head.finalFailure != null;
    }

    /**
     * Called at each sweep. An attempt has no timeout, but one that stays unanswered is reported like a failing one.
     */
    void checkUnanswered(Destination destination) {
        var head = destination.channel.head();
        var attempt = head == null ? null : head.lastAttempt;
        if (head != null && attempt != null && head == destination.headAtLastSweep) {
            var subject = Subject.of(head.entry, destination.receiver.path(), destination.type);
            activation.failures.unanswered(subject, attempt.startNanos, "the receiver has not answered");
            activation.parts.outbox().wakeImmediately(head.entry.sequence());
        }
        destination.headAtLastSweep = head;
    }
}
