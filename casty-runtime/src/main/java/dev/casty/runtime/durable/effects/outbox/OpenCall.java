package dev.casty.runtime.durable.effects.outbox;

import dev.casty.SystemEvent;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.failure.AttemptOutcome.Reason;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.telemetry.EffectCounters.Count;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.FailureTracker.Subject;
import dev.casty.runtime.durable.parts.CallTable.Call;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.parts.SagaNotes;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.runtime.time.ExponentialBackoff;
import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory state of a call whose result has yet to be handled, which takes the call to its outcome. Confined to
 * the actor's thread.
 *
 * <p>If the receiver defers its reply, it usually promises to announce it, and the call does nothing until then.
 * Without a promise, the call polls. Either way the reply is fetched with an inquiry, which never reaches a handler.
 *
 * <p>The call of a saga's step must not be undone on a guess. If it ends without a reply, its result waits until a durable
 * receiver has answered the withdrawal, and that answer replaces the outcome.
 */
final class OpenCall {
    private static final long POLL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MIN_BACKOFF_MILLIS = 200;
    private static final long MAX_BACKOFF_MILLIS = 5_000;

    /** How long a reactivated caller waits for a receiver that may have replied in time, and may still be starting. */
    private static final long RECOVERY_GRACE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** How long the last inquiry for a deferred reply may take. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    final String id;
    final boolean hasDeadline;

    /** Ends the backoff of an inquiry. */
    private final ActivationTimer retry;

    /** The content of the call's last attempt, whose trace the result continues. */
    @Nullable
    Object content;

    private final CallSender sender;
    private final Activation activation;
    private final ActivationTimer deadline;
    private final long deadlineNanos;
    private long graceEndNanos;
    private boolean isInGrace;

    /** Whether the delivery of the call or of its withdrawal has ended, although the outbox may still have it. */
    private boolean isDelivered;

    /** Identifies the inquiry in flight, or is null. */
    private @Nullable Object inquiry;

    private final ExponentialBackoff backoff = ExponentialBackoff.ofMillis(MIN_BACKOFF_MILLIS, MAX_BACKOFF_MILLIS);

    /** Whether the next inquiry asks the receiver to hold it until the reply is there. */
    private boolean polls;

    /** Known once the receiver has answered, which saves decoding its address for the result. */
    private @Nullable ActorType<?, ?> receiverType;

    OpenCall(CallSender sender, Call call) {
        this.sender = sender;
        activation = sender.activation;
        id = call.id();
        hasDeadline = call.hasDeadline();
        deadline = new ActivationTimer(activation, this::expire);
        retry = new ActivationTimer(activation, this::retry);
        long millisLeft =
                hasDeadline ? Math.clamp(call.deadlineMillis() - activation.wallMillis(), 0, call.timeoutMillis()) : 0;
        deadlineNanos = activation.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisLeft);
        graceEndNanos = deadlineNanos;
    }

    /** Returns the time until the deadline, if the call has one. */
    long nanosLeft() {
        return deadlineNanos - activation.nanoTime();
    }

    Call stored() {
        return Objects.requireNonNull(sender.table.get(id), "call");
    }

    boolean isPending() {
        var call = sender.table.get(id);
        return call != null && call.reply().isPending();
    }

    boolean isPromised() {
        var call = sender.table.get(id);
        return call != null && call.isPromised();
    }

    ActorType<?, ?> receiverType() {
        return receiverType == null ? receiver().type() : receiverType;
    }

    /** Names the message without resolving the receiver, whose class may be missing. */
    String messageName() {
        return stored().message().nameFor(receiverType);
    }

    /** Whether this is the call of a saga's step or undo method. */
    boolean needsCertainty() {
        return activation.isSaga() && !new SagaNotes(activation.parts).isOutsideCall(id);
    }

    /** Whether the receiver may have yet to see the call. */
    boolean isUndelivered() {
        return !isDelivered && activation.parts.outbox().findPending(id) != null;
    }

    /** Whether the outcome is unknown only until the receiver answers the withdrawal. */
    boolean awaitsWithdrawal() {
        var call = sender.table.get(id);
        return call != null
                && call.reply().state() == StoredReply.State.NO_REPLY
                && !call.isOrphan()
                && needsCertainty()
                && isUndelivered()
                && hasDurableReceiver();
    }

    private CallPeer receiver() {
        return CallPeer.at(stored().receiver(), activation);
    }

    void start(Object sent) {
        content = sent;
        scheduleDeadline();
    }

    /** Takes the call's entry in the outbox, or null if its delivery is confirmed. */
    void resume(@Nullable OutboxEntry undelivered) {
        if (undelivered != null && sender.table.get(id) != null && needsCertainty()) {
            sender.evidence.recovered(undelivered, hasDurableReceiver());
        }
        if (isPending()) {
            extendGrace(activation.nanoTime() + RECOVERY_GRACE_NANOS);
            if (isPromised()) {
                extendGrace(deadlineNanos + GRACE_NANOS);
            }
            scheduleDeadline();
            if (undelivered == null && !stored().isFirmlyPromised()) {
                inquire();
            }
        } else if (sender.table.get(id) != null) {
            offerResult();
        }
    }

    private void scheduleDeadline() {
        if (hasDeadline) {
            deadline.setWithin(nanosLeft());
        }
    }

    private void extendGrace(long endNanos) {
        graceEndNanos = endNanos - graceEndNanos > 0 ? endNanos : graceEndNanos;
    }

    private void retry() {
        if (isPending()) {
            inquire();
        }
    }

    private void offerResult() {
        activation.inbox.offer(new PendingResult(activation, this));
    }

    private void forgetResult() {
        activation.inbox.remove(this);
        if (!activation.failures.isEmpty()) {
            activation.failures.clear(PendingResult.failureKey(this));
        }
    }

    // ---- answers

    /** Takes the answer that has confirmed the call's delivery. */
    void confirmed(@Nullable Object reply, ActorType<?, ?> receiver, @Nullable Object sent) {
        boolean wasWithdrawn = awaitsWithdrawal();
        isDelivered = true;
        if (wasWithdrawn) {
            reopen(reply);
        }
        if (isPending()) {
            content = sent;
            receiverType = receiver;
            answered(reply, false);
        } else if (wasWithdrawn) {
            offerResult();
        }
    }

    /** A receiver that has deferred its reply is waited for, but not beyond a deadline or against an operator's will. */
    private void reopen(@Nullable Object reply) {
        boolean isDeferred = reply instanceof RequestStatus status && status.kind() == RequestStatus.Kind.PENDING;
        if (!isDeferred || OutcomeCodec.isAbandoned(stored().reply().reason())) {
            sender.table.resolve(stored(), StoredReply.PENDING);
            forgetResult();
            isInGrace = false;
            scheduleDeadline();
        }
    }

    /** The receiver has stopped for good. A call with a deadline ends at that deadline. */
    void undeliverable() {
        boolean wasWithdrawn = awaitsWithdrawal();
        isDelivered = true;
        if (wasWithdrawn) {
            offerResult();
        } else if (isPending() && !hasDeadline) {
            resolve(StoredReply.none("the receiver has stopped"));
        }
    }

    private void answered(@Nullable Object reply, boolean wasPolling) {
        if (reply instanceof RequestStatus status && needsCertainty()) {
            sender.evidence.answered(id, status);
        }
        if (!(reply instanceof RequestStatus status)) {
            resolve(encode(reply));
        } else if (status.kind() == RequestStatus.Kind.REFUSED) {
            resolve(encodeRefusal(status));
        } else if (status.kind() != RequestStatus.Kind.PENDING) {
            resolve(StoredReply.none(status.text()));
        } else if (isInGrace) {
            giveUp();
        } else {
            deferred(status.equals(RequestStatus.PROMISED), wasPolling);
        }
    }

    /** Between two polls, the call asks for a promise again, because its receiver may since be able to announce. */
    private void deferred(boolean isPromised, boolean wasPolling) {
        extendGrace(deadlineNanos + GRACE_NANOS);
        polls = !isPromised && !wasPolling;
        if (isPromised && !stored().isFirmlyPromised()) {
            sender.table.promise(stored());
            sender.deadlines.promised(this);
            sender.releases.commitSoon();
        } else if (!isPromised && isPromised()) {
            sender.table.resolve(stored(), StoredReply.PENDING); // the receiver has lost the address
            sender.releases.commitSoon();
        }
        if (polls) {
            inquire();
        } else if (!isPromised) {
            retry.setWithin(POLL_PAUSE_NANOS);
        }
    }

    private StoredReply encodeRefusal(RequestStatus status) {
        var refusal = status.refusal();
        return refusal == null
                ? StoredReply.refused(status.text())
                : StoredReply.refused(refusal, receiverType().codecs(), activation.persistence.state()::encode)
                        .withReason(status.text());
    }

    private StoredReply encode(@Nullable Object reply) {
        try {
            var receiver = receiverType();
            int number =
                    MessageCodecs.numberOfStored(receiver, stored().message().type());
            return StoredReply.done(reply, receiver.codecs(), number, activation.persistence.state()::encode);
        } catch (RuntimeException e) { // from a codec
            var event = new SystemEvent.HookFailed(activation.path, "storing the reply to a call", e);
            activation.system.events().publish(event, activation.type().actorClass());
            return StoredReply.none("the reply is not serializable");
        }
    }

    // ---- inquiries

    /** Asks the receiver for the reply, and retries until it answers. */
    void inquire() {
        if (inquiry != null) {
            return;
        }
        retry.cancel();
        sender.inquiring.add(this);
        var call = stored();
        var current = new Object();
        boolean isPolling = polls;
        try {
            var receiver = receiver();
            var message = call.message().decode(receiver.type(), activation.surroundings());
            var tag = isPolling
                    ? RequestTag.INQUIRY
                    : new RequestTag(RequestTag.Kind.INQUIRY, sender.nameFor(receiver.endpoint()), 0);
            var position = new DeliveryPosition(call.sequence(), call.number(), 0, activation.generation());
            inquiry = current;
            receiver.send(message, position, tag, outcome -> {
                if (inquiry == current) {
                    inquiry = null;
                    inquiryEnded(receiver, outcome, isPolling);
                }
            });
        } catch (RuntimeException e) { // from a codec, or from the constructor of the message
            inquiry = null;
            inquiryFailed("an unknown actor", null, e);
        }
    }

    private void inquiryEnded(CallPeer receiver, AttemptOutcome outcome, boolean wasPolling) {
        if (outcome instanceof AttemptOutcome.Handled(var reply)) {
            var call = stored();
            endInquiries();
            receiverType = receiver.type();
            answered(reply, wasPolling);
            if (!isPending()) {
                sender.releases.afterFetching(call, receiver);
            }
        } else if (isInGrace && outcome.isRejected(Reason.MISSING)) {
            giveUp();
        } else {
            inquiryFailed(
                    receiver.endpoint().path(), receiver.type(), Objects.requireNonNull(outcome.cause(), "cause"));
        }
    }

    /** A call with a deadline can't get stuck, so only the failures of any other call are reported. */
    private void inquiryFailed(String receiver, @Nullable ActorType<?, ?> type, Throwable cause) {
        if (!hasDeadline) {
            activation.failures.missed(
                    new Subject(id, receiver, stored().message().nameFor(type)), cause);
        }
        retry.setWithin(backoff.nextNanos());
    }

    private void endInquiries() {
        inquiry = null;
        backoff.reset();
        if (sender.inquiring.remove(this) && !hasDeadline) {
            activation.failures.clear(id);
        }
    }

    // ---- the outcome

    /** If the call may have missed a timely reply, it asks once more before its outcome becomes unknown. */
    private void expire() {
        long graceNanos = graceEndNanos - activation.nanoTime();
        if (!isPending()) {
            return;
        } else if (isInGrace || graceNanos <= 0 || !hasDurableReceiver()) {
            giveUp();
            return;
        }
        isInGrace = true;
        polls = false;
        inquiry = null;
        deadline.setWithin(graceNanos);
        inquire();
    }

    boolean hasDurableReceiver() {
        try {
            var receiver = receiver();
            return activation
                    .receivers
                    .planOf(receiver.endpoint(), receiver.type())
                    .durable();
        } catch (RuntimeException undecodable) {
            return false; // reported with the result
        }
    }

    private void giveUp() {
        resolve(StoredReply.none("the deadline has passed"));
    }

    void resolve(StoredReply outcome) {
        sender.table.resolve(stored(), outcome);
        sender.releases.count(outcome);
        if (!awaitsWithdrawal()) {
            activation.count(
                    switch (outcome.state()) {
                        case DONE -> Count.CALLS_DONE;
                        case REFUSED -> Count.CALLS_REFUSED;
                        case PENDING, NO_REPLY -> Count.CALLS_UNKNOWN;
                    });
        }
        boolean hasExpired = (hasDeadline && !deadline.isSet()) || isInGrace;
        stopWaiting();
        offerResult();
        if (hasExpired) {
            sender.withdraw.accept(id);
        }
    }

    private void stopWaiting() {
        deadline.cancel();
        retry.cancel();
        endInquiries();
    }

    void close() {
        stopWaiting();
        sender.closed(this);
        forgetResult();
    }
}
