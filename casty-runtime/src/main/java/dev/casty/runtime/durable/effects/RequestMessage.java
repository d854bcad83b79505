package dev.casty.runtime.durable.effects;

import dev.casty.MailboxFullException;
import dev.casty.UnhandledMessageException;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.ask.RepeatedAsk;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Receiver;
import dev.casty.runtime.actor.turn.RequestOutcome;
import dev.casty.runtime.actor.turn.Way;
import dev.casty.runtime.durable.OnceAsks;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.parts.AskNotes;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@code once} request or a call on its way through a durable actor's handler. It collects the handler's reply, which
 * is stored with the handler's change. Confined to the actor's thread.
 *
 * <p>Unlike a delivery, it is stashed only in memory and stays unconfirmed. A stashed call would otherwise be handled
 * after its compensation.
 */
public final class RequestMessage extends ReceivedEffect {
    // The two lowest bits of a stamp.
    private static final int DEFERRED = 1;
    private static final int STAGE = 2;

    final String key;
    final RequestTag tag;
    final Fingerprint.OfMessage content;

    private final RequestReceiver receiver;
    private final long arrivalNanos;

    /** Non-zero once the handler has taken a {@code ReplyTo}. */
    private long stamp;

    private boolean wasStashed;
    private boolean isHandling;
    private boolean isOverLimit;
    private @Nullable Answer answer;
    private @Nullable Request stored;

    RequestMessage(
            RequestReceiver receiver, Activation activation, Ask ask, String key, Fingerprint.OfMessage content) {
        super(activation, ask);
        this.receiver = receiver;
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
    boolean isCall() {
        return ask instanceof DeliveredMessage;
    }

    @Override
    public Way way() {
        return isCall() ? Way.CALL : Way.ONCE;
    }

    @Override
    public Optional<String> requestId() {
        return switch (tag.kind()) {
            case ID -> Optional.of(tag.name());
            case SOURCE -> Optional.of(tag.name() + ":" + tag.number());
            default -> Optional.empty();
        };
    }

    /** Sets the reply, unless there already is one. */
    @Override
    public void replyWith(Receiver actor, @Nullable Object reply) {
        answer = answer == null ? new Answer(reply, null) : answer;
    }

    @Override
    public void refuseWith(Receiver actor, Throwable cause) {
        answer = answer == null ? new Answer(null, cause) : answer;
    }

    /** Returns the cause with which the handler has refused the request, or null. */
    public @Nullable Throwable refusal() {
        return answer == null ? null : answer.failure();
    }

    /** Returns the request as it was added to the handler's change. */
    Request stored() {
        return Objects.requireNonNull(stored, "stored");
    }

    @Override
    public void madeRequest(Supplier<RequestOutcome> outcome) {
        ask.madeRequest(outcome);
    }

    @Override
    public void askedOutside() {
        ask.askedOutside();
    }

    /** Returns the entry of a request, which records whether an attempt has made a {@code once} request of its own. */
    Request withEvidence(Request entry) {
        if (entry.reply().state() == StoredReply.State.DONE) {
            return entry;
        } else if (new AskNotes(activation.parts, OnceAsks.scopeOf(this)).hasAsked()) {
            madeRequest(() -> RequestOutcome.UNKNOWN);
        }
        return ask instanceof RepeatedAsk attempt && attempt.hasAsked() ? entry.afterRequest() : entry;
    }

    @Override
    public void rolledBack() {
        stamp = 0;
        answer = null;
    }

    @Override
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
        stamp = (activation.system.random().nextLong() + activation.persistence.lastChange()) << 2 | flag;
        var handle = new StoredReplyTo(key, stamp, receiver::answerFromAnyThread);
        receiver.handedOut(handle);
        return handle;
    }

    /** Replies when a stage completes. Its failure refuses a call only if the handler's policy excludes a retry. */
    @Override
    public void runsUntil(CompletionStage<?> stage) {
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
                || (tag.kind() == RequestTag.Kind.CALL
                        && TimeUnit.NANOSECONDS.toMillis(activation.nanoTime() - arrivalNanos) > tag.number());
    }

    @Override
    public boolean admit() {
        stamp = 0;
        answer = null;
        isHandling = !wasStashed || receiver.unstashed(this);
        if (isHandling) {
            receiver.handling(this);
        }
        return isHandling;
    }

    @Override
    public void complete(Receiver actor, Ending ending) {
        boolean abortsTransaction =
                ending instanceof Ending.Unanswered && activation.turn.phase().isInTransaction();
        if (abortsTransaction) {
            ask.complete(actor, ending);
        } else if (!(ending instanceof Ending.Stashed || ending instanceof Ending.Unhandled)) {
            answer = answer == null && stamp == 0 ? answerFor(ending) : answer;
            if (answer != null && answer.failure() != null) {
                activation.turn.intents().recordsRefusal();
            }
            store(answer);
        }
    }

    private Answer answerFor(Ending ending) {
        return switch (ending) {
            case Ending.Replied(var reply) -> new Answer(reply, null);
            case Ending.Refused(var cause) -> new Answer(null, cause);
            case Ending.Unanswered _ ->
                new Answer(
                        receiver.noReply(message(), "its handler is void, and called neither ctx.reply nor ctx.refuse"),
                        null);
            default -> new Answer(null, null);
        };
    }

    /** A handler without a reply that has asked a gateway has done its work there, even if it has changed nothing here. */
    private boolean isRelayedOrder(Answer given) {
        return given.reply() == null && ask instanceof RepeatedAsk attempt && attempt.hasAskedOutside();
    }

    /** Adds the request to the current change. The answer is null if the reply is pending. */
    private void store(@Nullable Answer given) {
        long expiryMillis = receiver.expiry.ofNew(tag, given != null);
        if (given == null) {
            stored = new Request(
                    key, tag.sourceNumber(), stamp, expiryMillis, fingerprint(), StoredReply.PENDING, callerFor(stamp));
        } else {
            long number = isCall() ? RequestTable.IMMEDIATE : tag.sourceNumber();
            var reply = given.encode(isCall(), fingerprint(), activation);
            if (ask.origin() != null
                    && reply.state() == StoredReply.State.DONE
                    && !isRelayedOrder(given)
                    && !activation.turn.hasChanges()
                    && !activation.persistence.effects().reachDurableActor()) {
                reply = reply.withReason(StoredReply.UNCHANGED.reason());
            }
            stored = new Request(key, number, 0, expiryMillis, fingerprint(), reply);
        }
        stored = withEvidence(stored);
        receiver.handled(this, stored, given);
    }

    @Override
    public Object stash(Object element) {
        isHandling = false;
        wasStashed = true;
        ask.stash(element);
        receiver.stashed(this);
        return this;
    }

    @Override
    public boolean hasPlaceInStash() {
        return wasStashed || (ask instanceof RequestAttempt attempt && attempt.wasUnstashed());
    }

    @Override
    public boolean endsWithInstance() {
        return true;
    }

    @Override
    public void ended(Receiver actor, Ending ending) {
        isHandling = false;
        receiver.handling(null);
        var failure = ending instanceof Ending.Refused ? null : ending.failure();
        if (failure != null && !activation.test(() -> storeFailure(failure))) {
            // Whether a handler fails depends on the state, so the failure waits for earlier changes like a reply.
            activation.whenDurable(HeldReply.failure(ask, failureOf(actor, failure)));
        } else if (tag.kind() == RequestTag.Kind.SOURCE && activation.persistence.isTombstone()) {
            activation.run(() -> {
                receiver.deleted(); // the request was refused, so its mark must expire
                activation.write();
            });
        }
    }

    /** Returns whether the failure refuses a call. That is committed, or another copy could succeed after its sender was told otherwise. */
    private boolean storeFailure(Throwable cause) {
        receiver.failed(this, cause);
        boolean refuses = isCall() && !ask.isDone() && aborts(cause);
        if (refuses) {
            store(new Answer(null, cause));
            activation.writeRefusal(null);
        }
        return refuses;
    }

    private boolean aborts(Throwable cause) {
        return !(cause instanceof JournalException || cause instanceof UnhandledMessageException || isOverLimit)
                && RetryPolicy.aborts(message(), activation.type(), cause);
    }
}
