package dev.casty.runtime.effects.outbox;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.UnhandledMessageException;
import dev.casty.codec.CodecException;
import dev.casty.journal.JournalException;
import dev.casty.runtime.delivery.DeliveryTerms;
import dev.casty.runtime.effects.context.ActivationTimer;
import dev.casty.runtime.effects.context.EffectContext;
import dev.casty.runtime.effects.context.FailureTracker.Subject;
import dev.casty.runtime.host.MissingActor;
import dev.casty.runtime.retry.AttemptHistory;
import dev.casty.runtime.retry.RetryPolicy;
import java.util.Objects;

/** Applies the retry policy to the failed attempts of an {@link OutboxSender}. Confined to the actor's thread. */
final class DeliveryRetries {
    /** More than ten minutes, after which no copy of a call is still in transit to a receiver that is gone. */
    private static final int MAX_WITHDRAWALS_IF_GONE = 40;

    private final EffectContext activation;
    private final OutboxSender sender;

    DeliveryRetries(EffectContext activation, OutboxSender sender) {
        this.activation = activation;
        this.sender = sender;
    }

    /**
     * Records the failure of a delivery's latest attempt, and makes its channel back off.
     *
     * @param isCurrentRound false if an earlier failure has already ended the attempt's round
     */
    void failed(
            Destination destination,
            PendingDelivery delivery,
            Throwable failure,
            boolean isPermanent,
            boolean isCurrentRound) {
        var subject = Subject.of(delivery.entry, destination.receiver.path());
        destination.hasStopped |= failure instanceof ActorStoppedException;
        // Nothing can take the name of an actor that has none.
        boolean isGone = failure instanceof ActorStoppedException && !destination.receiver.hasLastingPath();
        boolean isMissing =
                delivery.storedKind() == DeliveryTerms.Kind.TO_EXISTING && MissingActor.isReportedBy(failure);
        if (isGone || isMissing || isHandlerFailure(failure)) {
            var terms = sender.terms().of(destination, delivery);
            boolean isLast =
                    (isPermanent || isGone || isMissing) && !terms.kind().isNeverGivenUp();
            var attempts =
                    activation.failures.failed(subject, policy(destination, delivery, terms, failure), isLast, failure);
            if (attempts.isExhausted()) {
                delivery.finalFailure = failure;
                delivery.attempts = attempts.total();
            }
            backOff(destination, attempts);
        } else if (isCurrentRound) {
            var head = Objects.requireNonNull(destination.channel.head(), "head");
            var attempts = activation.failures.missed(Subject.of(head.entry, destination.receiver.path()), failure);
            if (failure instanceof ActorStoppedException
                    && attempts.misses() > MAX_WITHDRAWALS_IF_GONE
                    && sender.isWithdrawn(head)) {
                head.finalFailure = failure;
            }
            backOff(destination, attempts);
        }
    }

    /** Whether the message reached a handler, or never can. Other failures say nothing about the message. */
    private static boolean isHandlerFailure(Throwable failure) {
        return failure instanceof UnhandledMessageException
                || isUndecodable(failure)
                || failure instanceof ActorFailedException && !(failure.getCause() instanceof JournalException);
    }

    private static boolean isUndecodable(Throwable failure) {
        return failure instanceof CodecException || failure.getCause() instanceof CodecException;
    }

    private RetryPolicy policy(
            Destination destination, PendingDelivery delivery, DeliveryTerms terms, Throwable failure) {
        boolean isCall = delivery.entry.message().isCall();
        if (isUndecodable(failure) && !(isCall && sender.calls().waitsForever(delivery.entry))) {
            return RetryPolicy.of(sender.terms().whenUndecodable(destination, terms));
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
            activation.commit();
        }
    }

    /** Resumes a recovered channel, after the rest of the backoff that an earlier activation has begun. */
    void resume(Destination destination) {
        var head = destination.channel.head();
        long wait = head == null ? 0 : activation.failures.waitNanos(head.entry.id());
        if (wait > 0) {
            backOff(destination, wait);
        } else {
            retry(destination);
        }
    }

    /** The deliveries after a dead letter were rejected or never sent, so they start a new round. */
    void resumeAfterDeadLetter(Destination destination) {
        if (destination.retry != null) {
            destination.retry.cancel();
        }
        retry(destination);
    }

    private void retry(Destination destination) {
        var head = destination.channel.head();
        if (head == null || !destination.hasStopped) {
            destination.channel.resume();
            sender.sendNext(destination);
            return;
        }
        destination.channel.backOff();
        int round = destination.channel.round();
        activation
                .host
                .receivers()
                .locate(
                        destination.receiver,
                        destination.type,
                        head.entry.sequence().storedSpec(),
                        found -> activation.runInTurn(() -> {
                            if (destination.channel.round() == round) {
                                destination.receiver = found;
                                destination.hasStopped = false;
                                retry(destination);
                            }
                        }));
    }

    /**
     * Called at each sweep. An attempt has no timeout, but one that stays unanswered is reported like a failing one.
     */
    void checkUnanswered(Destination destination) {
        var head = destination.channel.head();
        var attempt = head == null ? null : head.lastAttempt;
        if (head != null && attempt != null && head == destination.headAtLastSweep) {

            activation.failures.unanswered(Subject.of(head.entry, destination.receiver.path()), attempt.startNanos);
            activation.parts.outbox().wakeImmediately(head.entry.sequence());
        }
        destination.headAtLastSweep = head;
    }
}
