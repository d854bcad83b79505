package dev.casty.runtime.actor.ask;

import dev.casty.MailboxFullException;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.QueueTicket;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.spi.ActorType;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The mailbox element for one attempt of a reliable delivery. It is answered once the receiver has handled the message
 * and, if the receiver is durable, committed its change.
 */
public final class DeliveredMessage extends Ask {
    /** Ends the text of a rejection, which older senders retry like any other. */
    private static final String WAITING = " and will be repeated";

    /** Precedes the ticket at the end of a rejection's text. */
    private static final String PARKED = " The delivery is parked with the ticket ";

    private final DeliveryPosition delivery;
    private final EventBus events;
    private final Sender sender;
    /** The type whose {@code @Retry} settings classify a failure. Written before the outcome, and read after it. */
    private @Nullable ActorType<?, ?> handledBy;

    private volatile boolean isRefused;

    private @Nullable RequestTag tag;
    private volatile @Nullable Runnable whenEnded;
    private volatile boolean isRunning;

    /** Receives the outcome. */
    @FunctionalInterface
    public interface Sender {
        /**
         * Called once, on any thread; must be short.
         *
         * @param reply what the handler has returned, if anything
         * @param failure null if the message was handled
         */
        void onOutcome(DeliveredMessage message, @Nullable Object reply, @Nullable Throwable failure);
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
            sender.onOutcome(this, null, e);
        }
    }

    /** Ends the attempt without an outcome. A receiver in this process no longer handles it. */
    public void withdraw() {
        abandon();
    }

    /** Whether the attempt has failed in a way that is not worth retrying. Only when it is done. */
    public boolean isPermanent() {
        var failure = failure();
        var type = handledBy;
        return failure != null
                && (isRefused
                        || hasFailedPermanently()
                        || type != null && RetryPolicy.aborts(message(), type, failure));
    }

    // ---- the receiver's side

    public void handledBy(ActorType<?, ?> type) {
        handledBy = type;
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

    public void rejectAsAbandoned() {
        reject("has restarted or stopped before it replied");
    }

    public void rejectAsWaiting(String limit) {
        reject("has no permit of the limit " + limit + " yet. The delivery keeps its place" + WAITING);
    }

    /** Only for an attempt with a {@linkplain DeliveryPosition#parking parking offer}. */
    public void rejectAsParked(String limit, QueueTicket ticket) {
        reject("has no room in the queue of the limit " + limit + "." + PARKED + ticket.text());
    }

    /** Returns the ticket if a failure only means that the delivery has been parked, and otherwise null. */
    public static @Nullable QueueTicket ticketIn(Throwable failure) {
        var text = failure instanceof MailboxFullException ? String.valueOf(failure.getMessage()) : "";
        int at = text.lastIndexOf(PARKED);
        return at < 0 ? null : QueueTicket.parse(text.substring(at + PARKED.length()));
    }

    /** Whether a failure only means that the delivery is waiting for a permit. */
    public static boolean isWaiting(@Nullable Throwable failure) {
        return failure instanceof MailboxFullException
                && String.valueOf(failure.getMessage()).endsWith(WAITING);
    }

    /** Whether this attempt carries its message for a handler, rather than for the protocol's bookkeeping. */
    public boolean mayReachHandler() {
        return !isDone()
                && !isClosing()
                && !delivery.isGivenUp()
                && (tag == null || tag.kind() != RequestTag.Kind.WITHDRAWAL && tag.kind() != RequestTag.Kind.INQUIRY);
    }

    /** Notes that the handler has returned a stage, which keeps running even if the attempt is withdrawn. */
    public void runsUntil(CompletionStage<?> stage) {
        isRunning = true;
        stage.whenComplete((any, failure) -> {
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

    /** Every version of the sender retries this exception without counting it as a failure of the handler. */
    private void reject(String reason) {
        handledBy = null;
        fail(() -> new MailboxFullException(asked().path() + " " + reason));
    }

    /** A delivery has no timeout. */
    @Override
    public long nanosLeft() {
        return isDone() ? 0 : Long.MAX_VALUE;
    }

    @Override
    protected EventBus events() {
        return events;
    }

    @Override
    protected void onOutcome(@Nullable Listener listener) {
        var failure = failure();
        sender.onOutcome(this, failure == null ? result() : null, failure);
        notifyEnd();
    }
}
