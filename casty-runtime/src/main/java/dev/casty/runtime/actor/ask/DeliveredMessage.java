package dev.casty.runtime.actor.ask;

import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.ReplyTo;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.QueueTicket;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.ClassifiedFailure;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.turn.Receiver;
import dev.casty.runtime.actor.turn.Way;
import dev.casty.runtime.time.Clock;
import dev.casty.spi.ActorType;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The mailbox element for one attempt of a reliable delivery. It is answered once the receiver has handled the message
 * and, if the receiver is durable, committed its change.
 */
public final class DeliveredMessage extends RepeatedAsk {

    private final DeliveryPosition delivery;
    private final EventBus events;
    private final Sender sender;
    /** The type whose {@code @Retry} settings classify a failure. Written before the outcome, and read after it. */
    private @Nullable ActorType<?, ?> handledBy;

    private volatile boolean isRefused;

    private @Nullable RequestTag tag;
    private volatile @Nullable Runnable whenEnded;
    private volatile boolean isRunning;
    private boolean hasReplyTo;

    /** When the deadline of a call passes, by the receiver's clock. Published by {@link #hasDeadline}. */
    private long deadlineNanos;

    private volatile boolean hasDeadline;

    /** Receives the outcome. */
    @FunctionalInterface
    public interface Sender {
        /** Called once, on any thread; must be short. */
        void onOutcome(DeliveredMessage message, AttemptOutcome outcome);

        /** Returns whether another instance of the application sends the message too. Called on any thread. */
        default boolean leavesToOtherInstance(DeliveredMessage message) {
            return false;
        }
    }

    public DeliveredMessage(
            Object message, ActorEndpoint receiver, DeliveryPosition delivery, EventBus events, Sender sender) {
        super(message, receiver);
        this.delivery = delivery;
        this.events = events;
        this.sender = sender;
    }

    @Override
    public DeliveryPosition delivery() {
        return delivery;
    }

    /** Makes this an attempt of a call, unless the tag is null. Must precede {@link #transmit}. */
    public DeliveredMessage withTag(@Nullable RequestTag callTag) {
        tag = callTag;
        return this;
    }

    @Override
    public @Nullable RequestTag tag() {
        return tag;
    }

    public long sequence() {
        return delivery.sequence();
    }

    public long number() {
        return delivery.number();
    }

    public long previous() {
        return delivery.previous();
    }

    /** Whether this is the request to close the sequence rather than a message to handle. */
    public boolean isClosing() {
        return delivery.number() == 0;
    }

    // ---- the sender's side

    /** Sends the message. Any failure to do so becomes its outcome. */
    public void transmit() {
        var observed = observed();
        if (observed != null) {
            observed.markEnqueued();
        }
        try {
            asked().deliver(this);
        } catch (RuntimeException e) { // the mailbox is full, or the message can't be sent to the receiver's node
            sender.onOutcome(this, new AttemptOutcome.Failed(e, false));
        }
    }

    /** Ends the attempt without an outcome. A receiver in this process no longer handles it. */
    public void withdraw() {
        abandon();
    }

    /** Whether a failure of this attempt is not worth retrying. */
    private boolean isPermanent(AskException failure) {
        var type = handledBy;
        return isRefused
                || (failureReason() instanceof ClassifiedFailure classified && classified.isPermanent())
                || (type != null && RetryPolicy.aborts(message(), type, failure));
    }

    // ---- the receiver's side

    /** Starts counting the time that a call has left, unless an earlier mailbox has. Thread-safe. */
    @Override
    public void enqueued(Clock clock) {
        if (tag != null && tag.kind() == RequestTag.Kind.CALL && !hasDeadline) {
            deadlineNanos = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(tag.number());
            hasDeadline = true;
        }
    }

    /** Returns null for anything but a call with a deadline. */
    @Nullable
    Deadline deadlineAt(long nowNanos) {
        return hasDeadline && tag != null
                ? new Deadline(deadlineNanos - nowNanos, TimeUnit.MILLISECONDS.toNanos(tag.number()))
                : null;
    }

    public void handledBy(ActorType<?, ?> type) {
        handledBy = type;
    }

    @Override
    public Way way() {
        return Way.EFFECT;
    }

    @Override
    public Optional<String> deliveryId() {
        return Optional.of(delivery.id());
    }

    @Override
    public void refuseWith(Receiver actor, Throwable cause) {
        markRefused();
        super.refuseWith(actor, cause);
    }

    @Override
    public ReplyTo<Object> replyTo() {
        hasReplyTo = true;
        return this;
    }

    /** Whether the handler has taken a {@code ReplyTo}, which is lost with its instance. */
    boolean hasReplyTo() {
        return hasReplyTo;
    }

    /** Notes that the handler has refused the message on purpose. */
    public void markRefused() {
        isRefused = true;
    }

    /** A failed stage or {@code ReplyTo} doesn't fail the actor, so supervision doesn't log it. */
    @Override
    public void reportRefusal(Throwable cause) {
        super.reportRefusal(cause);
        var type = handledBy;
        if (type != null && !isRefused && !(cause instanceof DeclaredRefusal)) {
            events.logFailedAttempt(asked().path(), type.actorClass(), message(), cause);
        }
    }

    public boolean hasSucceeded() {
        return isDone() && !isAbandoned() && failure() == null;
    }

    public void rejectAsEarly() {
        reject("has yet to handle an earlier delivery");
    }

    public void rejectAsLate() {
        reject("has already handled a later delivery");
    }

    public void rejectAsOfOtherGeneration() {
        reject("and its sender have read their states in different generations of the journal");
    }

    /** Returns whether the attempt has been rejected, because a receiver without deduplication would get the message in two processes. */
    boolean rejectIfSentElsewhere() {
        boolean isRejected = sender.leavesToOtherInstance(this);
        if (isRejected) {
            reject("gets its deliveries in a newer instance");
        }
        return isRejected;
    }

    public void rejectAsAbandoned() {
        reject("has restarted or stopped before it replied");
    }

    /** Rejects an attempt that has no permit yet. Only one with a {@linkplain DeliveryPosition#parking parking offer} may get a ticket. */
    public void rejectAsWaiting(String limit, @Nullable QueueTicket ticket) {
        fail(OutcomeCodec.waiting(asked().path(), limit, ticket));
    }

    /** Whether this attempt carries its message for a handler, rather than for the protocol's bookkeeping. */
    public boolean mayReachHandler() {
        return !isDone()
                && !isClosing()
                && !delivery.isGivenUp()
                && (tag == null || (tag.kind() != RequestTag.Kind.WITHDRAWAL && tag.kind() != RequestTag.Kind.INQUIRY));
    }

    /** The stage keeps running even if the attempt is withdrawn. */
    @Override
    public void runsUntil(CompletionStage<?> stage) {
        isRunning = true;
        stage.whenComplete((_, failure) -> {
            isRunning = false;
            notifyEnd();
        });
    }

    /** Whether the attempt has an outcome or is withdrawn, and nothing that its handler has returned is still running. */
    public boolean hasEnded() {
        return isDone() && !isRunning;
    }

    /** Runs a short task on any thread when the attempt may have {@linkplain #hasEnded ended}. */
    public void whenEnded(Runnable task) {
        whenEnded = task;
        notifyEnd();
    }

    private void notifyEnd() {
        var task = whenEnded;
        if (task != null && hasEnded()) {
            task.run();
        }
    }

    /** The sender retries this exception without counting it as a failure of the handler. */
    private void reject(String reason) {
        handledBy = null;
        fail(() -> new MailboxFullException(asked().path() + " " + reason));
    }

    @Override
    protected EventBus events() {
        return events;
    }

    @Override
    protected void onOutcome(@Nullable Listener listener) {
        sender.onOutcome(this, outcome());
        notifyEnd();
    }

    private AttemptOutcome outcome() {
        if (failureReason() instanceof AttemptOutcome.Rejected rejected) {
            return rejected;
        }
        var failure = failure();
        if (failure != null) {
            return new AttemptOutcome.Failed(withTrace(failure), isPermanent(failure));
        }
        var reply = result();
        return new AttemptOutcome.Handled(
                reply instanceof RequestStatus status && status.kind() != RequestStatus.Kind.PENDING && hasAsked()
                        ? status.afterRequest()
                        : reply);
    }
}
