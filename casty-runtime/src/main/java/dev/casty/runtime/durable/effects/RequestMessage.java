package dev.casty.runtime.durable.effects;

import dev.casty.ActorFailedException;
import dev.casty.MailboxFullException;
import dev.casty.UnhandledMessageException;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.effects.context.EffectContext;
import dev.casty.runtime.durable.effects.context.EffectMessage;
import dev.casty.runtime.durable.parts.CallReplies;
import dev.casty.runtime.durable.parts.Fingerprint;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import dev.casty.runtime.durable.parts.StoredReply;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A {@code once} request or a call on its way through a durable actor's handler. It collects the handler's reply, which
 * is stored with the handler's change. Confined to the actor's thread.
 *
 * <p>Unlike a delivery, it is stashed only in memory and stays unconfirmed. A stashed call would otherwise be handled
 * after its compensation.
 */
public final class RequestMessage extends EffectMessage {
    // The two lowest bits of a stamp.
    private static final int DEFERRED = 1;
    private static final int STAGE = 2;

    final String key;
    final RequestTag tag;
    final Fingerprint.OfMessage content;

    /** The latest attempt, which gets the reply. */
    Ask ask;

    private final RequestReceiver receiver;
    private final EffectContext activation;
    private final long arrivalNanos;

    /** Non-zero once the handler has taken a {@code ReplyTo}. */
    private long stamp;

    private boolean wasStashed;
    private boolean isHandling;
    private boolean isOverLimit;
    private @Nullable Answer answer;
    private @Nullable Request stored;

    RequestMessage(
            RequestReceiver receiver, EffectContext activation, Ask ask, String key, Fingerprint.OfMessage content) {
        super(Objects.requireNonNullElse(ask.observed(), ask.message()));
        this.receiver = receiver;
        this.activation = activation;
        this.ask = ask;
        this.key = key;
        this.content = content;
        tag = Objects.requireNonNull(ask.tag(), "tag");
        arrivalNanos = activation.nanoTime();
    }

    Fingerprint fingerprint() {
        return content.fingerprint();
    }

    /** Returns the size of the message. A call is encoded only for this. */
    int bytes() {
        return isCall() ? activation.encode(message(), activation.type()).bytes().length : content.bytes();
    }

    /**
     * Returns the caller to store with a pending reply. No announcement is promised for a stage, which may get lost.
     */
    String callerFor(long pendingStamp) {
        if (!isCall()) {
            return "";
        }
        return isOfStage(pendingStamp) && !tag.name().isEmpty() ? RequestTag.POLLING_CALLER : tag.name();
    }

    // ---- for the handler

    /** Whether this is a call rather than a {@code once} request. */
    public boolean isCall() {
        return ask instanceof DeliveredMessage;
    }

    /** Implements {@link dev.casty.ActorContext#requestId}. */
    public Optional<String> requestId() {
        return switch (tag.kind()) {
            case ID -> Optional.of(tag.name());
            case SOURCE -> Optional.of(tag.name() + ":" + tag.number());
            default -> Optional.empty();
        };
    }

    /** Sets the reply, unless there already is one. */
    public void reply(@Nullable Object reply) {
        answer(new Answer(reply, null));
    }

    public void refuse(Throwable cause) {
        answer(new Answer(null, cause));
    }

    /** Returns the cause with which the handler has refused the request, or null. */
    public @Nullable Throwable refusal() {
        return answer == null ? null : answer.failure();
    }

    /** Returns the request as it was added to the handler's change. */
    Request stored() {
        return Objects.requireNonNull(stored, "stored");
    }

    /** Forgets the reply and the {@code ReplyTo} of a handler that has been rolled back. */
    public void rolledBack() {
        stamp = 0;
        answer = null;
    }

    /** Notes that the handler has returned without the reply that the message requires. */
    public void leftUnanswered() {
        reply(receiver.noReply(message(), "its handler is void, and called neither ctx.reply nor ctx.refuse"));
    }

    private void answer(Answer given) {
        answer = answer == null ? given : answer;
    }

    /** Returns the handle for a reply that may follow after the handler has returned. */
    public StoredReplyTo replyTo() {
        return replyTo(DEFERRED);
    }

    /** Whether a request waits for a stage, which ends with the activation, rather than for a {@code ReplyTo}. */
    static boolean isOfStage(long stamp) {
        return (stamp & STAGE) != 0;
    }

    private StoredReplyTo replyTo(int flag) {
        if (isCall() && !activation.parts.requests().calls().canDefer()) {
            isOverLimit = true;
            throw new MailboxFullException(activation.path + " can't defer its reply to " + Descriptions.name(message())
                    + ": " + CallReplies.MAX_PENDING + " calls are already waiting for theirs");
        }
        // A simulation repeats its random numbers after a restart, so the journal position is mixed in.
        stamp = (activation.system.random().nextLong()
                                + activation.host.persistence().lastChange())
                        << 2
                | flag;
        var handle = new StoredReplyTo(key, stamp, receiver::answerFromAnyThread);
        receiver.handedOut(handle);
        return handle;
    }

    /** Replies when a stage completes. Its failure refuses a call only if the handler's policy excludes a retry. */
    public void replyWhenDone(CompletionStage<?> stage) {
        var replyTo = replyTo(STAGE);
        receiver.stageBegan(replyTo.stamp());
        stage.whenComplete((reply, failure) -> {
            var cause =
                    failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
            if (cause == null) {
                replyTo.send(reply);
            } else if (!isCall() || aborts(cause)) {
                replyTo.fail(cause);
            } else {
                replyTo.send(receiver.noReply(message(), "its CompletionStage failed"));
            }
            receiver.stageEnded(replyTo.stamp());
        });
    }

    /**
     * Takes a reply through the handle that the running handler has received. Returns whether it is for this message.
     */
    boolean accepts(StoredReplyTo request, Answer given) {
        boolean accepts = isHandling && stamp == request.stamp() && answer == null;
        if (accepts) {
            answer = given;
            if (given.failure() != null) {
                activation.host.refusedThroughHandle(given.failure());
            }
        }
        return accepts;
    }

    // ---- lifecycle

    boolean wasStashed() {
        return wasStashed;
    }

    /** Whether the caller no longer waits. */
    boolean isExpired() {
        return ask.nanosLeft() <= 0
                || tag.kind() == RequestTag.Kind.CALL
                        && TimeUnit.NANOSECONDS.toMillis(activation.nanoTime() - arrivalNanos) > tag.number();
    }

    @Override
    public boolean begin() {
        stamp = 0;
        answer = null;
        isHandling = !wasStashed || receiver.unstashed(this);
        if (isHandling) {
            receiver.handling(this);
        }
        return isHandling;
    }

    @Override
    public void complete(@Nullable Object result) {
        isHandling = false;
        if (answer != null && answer.failure() != null) {
            activation.host.persistence().refused();
        }
        store(answer == null && stamp == 0 ? new Answer(result, null) : answer);
    }

    /** Adds the request to the current change. The answer is null if the reply is pending. */
    private void store(@Nullable Answer given) {
        long expiryMillis = receiver.expiry.ofNew(tag, given != null);
        Request entry;
        if (given == null) {
            entry = new Request(
                    key, tag.sourceNumber(), stamp, expiryMillis, fingerprint(), StoredReply.PENDING, callerFor(stamp));
        } else {
            long number = isCall() ? RequestTable.IMMEDIATE : tag.sourceNumber();
            var reply = given.encode(isCall(), fingerprint(), activation);
            entry = new Request(key, number, 0, expiryMillis, fingerprint(), reply);
        }
        stored = entry;
        receiver.handled(this, entry, given);
    }

    @Override
    public EffectMessage stash() {
        isHandling = false;
        wasStashed = true;
        ask.markStashed();
        receiver.stashed(this);
        return this;
    }

    @Override
    public void afterCommit() {
        receiver.handling(null);
        if (tag.kind() == RequestTag.Kind.SOURCE
                && activation.isCurrent()
                && activation.host.persistence().isTombstone()) {
            receiver.deleted(); // the request was refused, so its mark must expire
            activation.commit();
        }
    }

    @Override
    public void failed(Throwable cause) {
        isHandling = false;
        receiver.failed(this, cause);
        if (ask instanceof DeliveredMessage && !ask.isDone() && activation.isCurrent() && aborts(cause)) {
            // The refusal is committed, or another copy of the call could succeed after its sender was told otherwise.
            store(new Answer(null, cause));
            activation.commitRefusal(null);
            return;
        }
        var text = activation.path + " failed while handling " + Descriptions.name(message()) + ": "
                + Descriptions.describe(cause);
        // Whether a handler fails depends on the state, so the failure waits for earlier changes like a reply.
        receiver.whenDurable(HeldReply.failure(
                ask,
                () -> cause instanceof UnhandledMessageException unhandled
                        ? unhandled
                        : new ActorFailedException(text, cause)));
    }

    private boolean aborts(Throwable cause) {
        return !(cause instanceof JournalException || cause instanceof UnhandledMessageException || isOverLimit)
                && RetryPolicy.aborts(message(), activation.type(), cause);
    }

    @Override
    public Optional<String> deliveryId() {
        return Optional.ofNullable(ask.delivery()).map(DeliveryPosition::id);
    }
}
