package dev.casty.runtime.actor.ask;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.NoReplyException;
import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.UnhandledMessageException;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.failure.Refusals;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.host.StateLostException;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.turn.Receiver;
import dev.casty.runtime.actor.turn.Way;
import dev.casty.runtime.time.Clock;
import dev.casty.spi.ActorType;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A mailbox element that carries a request and holds its outcome. The first outcome wins, whether it comes from the
 * handler, a holder of the {@link ReplyTo}, the actor's termination or the timeout.
 *
 * <p>The ask also serves as the effect that releases the handler's own {@linkplain #replyEffect reply}.
 */
public abstract class Ask extends Envelope implements PendingAsk, DeferredEffect, Input {
    private static final int DEFERRED = 1;
    private static final int STASHED = 2;

    /** The outcome goes to the turn in the ask's mark too. Set before the ask is sent. */
    private static final int STRICT = 4;

    /** The receiver is a {@link RetryingRequest} that has reserved memory until the outcome. Set before the ask is sent. */
    private static final int RESERVED = 8;

    /** Its receiver's state has been loaded for it. */
    private static final int LOADED_FOR = 16;

    private static final VarHandle OUTCOME;

    static {
        try {
            OUTCOME = MethodHandles.lookup().findVarHandle(Ask.class, "outcome", Object.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** Represents a null reply, because null means that there is no outcome yet. */
    private static final Object NULL = new Object();

    /** Marks an outcome with which the caller stopped waiting, such as a timeout. */
    interface CallerGaveUp extends AskFailure {}

    /** The outcome of an ask that its caller has given up. */
    private enum Abandoned implements CallerGaveUp {
        INSTANCE;

        @Override
        public AskException toException() {
            throw new IllegalStateException("an abandoned ask has no result");
        }
    }

    /** A party that waits for the outcome. It is stored in the outcome field until there is an outcome. */
    protected interface Listener {}

    /** The message, or an {@link ObservedMessage} that wraps it. A separate field would make every ask larger. */
    private Object content;

    private final ActorEndpoint asked;
    private volatile @Nullable Object outcome;
    /** Written only by the asked actor. One byte, because a second would make every ask 8 bytes larger. */
    private volatile byte flags;
    /**
     * The handler's reply while it waits for the journal. Storing it in a {@link HeldReply}, like other replies, would
     * cost the journal's thread one more cache miss per ask. If the reply is deferred instead, this is the type of the
     * asked actor, whose refusals apply to it, or a {@link Guarded}.
     */
    private @Nullable Object answer;

    /** A deferred reply whose instance has been abandoned. */
    private record Guarded(ActorType<?, ?> type, BooleanSupplier hasLostChange) {}

    protected Ask(Object content, ActorEndpoint asked) {
        this.content = content;
        this.asked = asked;
    }

    @Override
    public final Object message() {
        return ObservedMessage.unwrap(content);
    }

    @Override
    public final Map<String, String> headers() {
        return ObservedMessage.headersOf(content);
    }

    @Override
    public final @Nullable ObservedMessage observed() {
        return content instanceof ObservedMessage observed ? observed : null;
    }

    @Override
    public final @Nullable OriginMark origin() {
        return ObservedMessage.markOf(content);
    }

    @Override
    public final boolean isConverted() {
        return ObservedMessage.isConverted(content);
    }

    /** Marks an ask that has not been sent yet. A strict turn waits for it if the receiver is durable. */
    public final void mark(OriginMark mark, Clock clock) {
        content = ObservedMessage.marked(content, asked, mark, clock);
        if (mark.isStrict()) {
            setFlag(STRICT);
            if (asked.isDurable()) {
                mark.turn().sent();
            }
        }
    }

    /** Called on the sender's thread when this enters the mailbox of a durable actor. */
    public void enqueued(Clock clock) {}

    final void markLoadedFor() {
        setFlag(LOADED_FOR);
    }

    final boolean wasLoadedFor() {
        return (flags & LOADED_FOR) != 0;
    }

    final void markReserved() {
        setFlag(RESERVED);
    }

    /** Has no limit, unless a subclass tracks its deadline. */
    @Override
    public long nanosLeft() {
        return isDone() ? 0 : Long.MAX_VALUE;
    }

    /** Returns null if the {@link LoadShedder} must let this ask pass. */
    @Nullable
    Deadline sheddingDeadline() {
        return null;
    }

    private void notifyOrigin() {
        if ((flags & RESERVED) != 0) {
            ((RetryingRequest) asked).release();
        }
        var mark = (flags & STRICT) == 0 ? null : origin();
        if (mark == null) {
            return;
        }
        var failure = hasCallerGivenUp() ? null : failure();
        var violation = violationIn(failure, mark.turn());
        if (violation != null) {
            mark.turn().reject(violation);
        }
        if (asked.isDurable()) {
            mark.turn().answered();
        }
    }

    /** Returns why the outcome of this marked ask fails its turn, or null. */
    protected @Nullable String violationIn(@Nullable AskException failure, RepeatableTurn turn) {
        return OutcomeCodec.decodeViolation(failure);
    }

    @Override
    public final ActorEndpoint asked() {
        return asked;
    }

    @Override
    public Way way() {
        return Way.ASK;
    }

    @Override
    public final void replyWith(Receiver actor, @Nullable Object reply) {
        if (actor.isHolding()) {
            actor.hold(replyEffect(reply));
        } else {
            answer(reply);
        }
    }

    @Override
    public void refuseWith(Receiver actor, Throwable cause) {
        fail(cause);
    }

    @Override
    public ReplyTo<Object> replyTo() {
        return this;
    }

    @Override
    public final void complete(Receiver actor, Ending ending) {
        if (ending instanceof Ending.Unhandled(var text)) {
            actor.afterCommit(HeldReply.failure(this, () -> new UnhandledMessageException(text, false)));
        } else if (ending instanceof Ending.Unanswered unanswered) {
            var text = unanswered.describe(actor, message());
            actor.afterCommit(HeldReply.failure(this, () -> new NoReplyException(text)));
        } else {
            Input.super.complete(actor, ending);
        }
    }

    @Override
    public final void ended(Receiver actor, Ending ending) {
        if (ending instanceof Ending.Failed(var cause)) {
            actor.afterCommit(HeldReply.failure(this, actor.failureFor(cause)));
        }
    }

    /** Records that the reply may follow after the handler returns, so the caller no longer waits for that handler. */
    public final void defer() {
        setFlag(DEFERRED);
    }

    /** Like {@link #defer()}, for a reply that may be one of this actor type's refusals. */
    public final void defer(ActorType<?, ?> type) {
        if (answer == null) {
            answer = type;
        }
        defer();
    }

    private Throwable markIfDeclared(Throwable cause) {
        var deferred = isDeferred() ? answer : null;
        var type = deferred instanceof Guarded guarded ? guarded.type : deferred;
        return type instanceof ActorType<?, ?> known ? Refusals.mark(known, cause, events()) : cause;
    }

    /** Makes a deferred reply depend on a check of the instance that has deferred it, unless it already has one. */
    public final void guard(BooleanSupplier hasLostChange) {
        if (answer instanceof ActorType<?, ?> type) {
            answer = new Guarded(type, hasLostChange);
            defer(); // publishes it
        }
    }

    /** Whether a callback has changed the abandoned instance that owes the reply. */
    public final boolean hasLostChange() {
        return isDeferred() && answer instanceof Guarded guarded && guarded.hasLostChange.getAsBoolean();
    }

    /** Whether the handler has returned, or may return, before the reply is sent. */
    final boolean isDeferred() {
        return (flags & DEFERRED) != 0;
    }

    private void setFlag(int flag) {
        int before = flags;
        flags = (byte) (before | flag);
    }

    @Override
    public final boolean isDone() {
        var now = outcome;
        return now != null && !(now instanceof Listener);
    }

    final @Nullable Listener listener() {
        return outcome instanceof Listener listener ? listener : null;
    }

    /** Replaces the listener {@code before}. Returns false if there is another listener, or already an outcome. */
    final boolean listen(@Nullable Listener before, Listener listener) {
        return OUTCOME.compareAndSet(this, before, listener);
    }

    @Override
    public final void answer(@Nullable Object reply) {
        if (!complete(reply)) {
            reportLateReply(reply);
        }
    }

    /** Like {@link #answer}, but returns false if there already was an outcome. */
    public final boolean complete(@Nullable Object reply) {
        return setOutcome(reply == null ? NULL : reply);
    }

    /** Returns the effect that releases the handler's reply. Call it on the asked actor's thread. */
    public final DeferredEffect replyEffect(@Nullable Object reply) {
        if (answer != null) {
            // The handler stashed the message after replying, and is now replying again.
            return HeldReply.of(this, reply);
        }
        answer = reply == null ? NULL : reply;
        return this;
    }

    @Override
    public final boolean isAnsweredBy(DeferredEffect effect) {
        return effect == this || (effect instanceof HeldReply reply && reply.ask() == this);
    }

    @Override
    public final void release() {
        answer(answer == NULL ? null : answer);
    }

    @Override
    public final boolean isReply() {
        return true;
    }

    @Override
    public final boolean fail(AskFailure failure) {
        return setOutcome(failure);
    }

    private boolean setOutcome(Object result) {
        while (true) {
            var before = outcome;
            if (before != null && !(before instanceof Listener)) {
                return false;
            }
            if (OUTCOME.compareAndSet(this, before, result)) {
                notifyOrigin();
                if (result != Abandoned.INSTANCE) {
                    onOutcome((Listener) before);
                }
                return true;
            }
        }
    }

    /** Gives up the ask on the caller's behalf, without notifying it. Returns false if there already was an outcome. */
    final boolean abandon() {
        return setOutcome(Abandoned.INSTANCE);
    }

    /** Whether the caller has given up, so that there is neither a reply nor a failure. */
    final boolean isAbandoned() {
        return outcome == Abandoned.INSTANCE;
    }

    /** Returns the bus on which late replies are published as dead letters. */
    protected abstract EventBus events();

    /** Notifies the caller. Runs on the thread that set the outcome, which may be a worker. */
    protected abstract void onOutcome(@Nullable Listener listener);

    /** Converts a failure to the form in which the caller gets it. */
    protected RuntimeException forCaller(AskFailure failure) {
        return exceptionOf(failure);
    }

    /** Returns the reply or throws the failure. The ask must be done. */
    protected final @Nullable Object result() {
        var result = Objects.requireNonNull(outcome, "outcome");
        if (result instanceof AskFailure failure) {
            throw forCaller(failure);
        }
        return result == NULL ? null : result;
    }

    @Override
    public final void send(Object reply) {
        asked.whenDurable(HeldReply.of(this, reply));
    }

    @Override
    public final void acknowledge() {
        asked.whenDurable(HeldReply.of(this, null));
    }

    @Override
    public final void failWhenDurable(AskFailure failure) {
        // Another node doesn't know the refusals of the actor that has passed it the ReplyTo.
        var marked = failure.toException() instanceof ActorFailedException failed && failed.getCause() != null
                ? markIfDeclared(failed.getCause())
                : null;
        asked.whenDurable(HeldReply.failure(this, marked instanceof DeclaredRefusal refusal ? refusal : failure));
    }

    /** Fails the ask, because a change that preceded it, in the caller or in the asked actor, was rolled back. */
    @Override
    public final void refuse(String reason, Throwable cause) {
        if (cause instanceof StateLostException lost) {
            var text = asked.path() + " did not answer " + Descriptions.name(message()) + ": " + cause.getMessage();
            fail(() -> lost.toAskException(text));
        } else {
            fail(() -> new ActorFailedException(
                    asked.path() + " did not answer " + Descriptions.name(message()) + ": " + reason + ": "
                            + Descriptions.describe(cause),
                    cause));
        }
    }

    @Override
    public final void fail(Throwable cause) {
        var marked = markIfDeclared(Objects.requireNonNull(cause, "cause"));
        reportRefusal(marked);
        asked.whenDurable(HeldReply.refusal(this, marked));
    }

    /** Reports that the actor is about to answer this attempt with a failure. */
    public void reportRefusal(Throwable cause) {
        notifyListenersOfRefusal(cause);
    }

    /** Notifies the message listeners that the actor is about to answer with a failure. */
    public final void notifyListenersOfRefusal(Throwable cause) {
        if (content instanceof ObservedMessage observed) {
            observed.refused(DeclaredRefusal.unwrap(cause));
        }
    }

    /** Returns the failure, or null if there is a reply. The ask must be done. */
    final @Nullable AskException failure() {
        return outcome instanceof AskFailure failure ? exceptionOf(failure) : null;
    }

    /** Returns the reason of the failure, or null if there is none. */
    public final @Nullable AskFailure failureReason() {
        return outcome instanceof AskFailure failure ? failure : null;
    }

    /** Records that a handler has run, so that no failure may claim the ask to be unprocessed. */
    @Override
    public final Object stash(Object element) {
        setFlag(STASHED);
        return element;
    }

    final AskException exceptionOf(AskFailure failure) {
        var exception = failure.toException();
        if ((flags & STASHED) == 0 || exception.mayHaveBeenProcessed()) {
            return exception;
        }
        var text = String.valueOf(exception.getMessage());
        return switch (exception) {
            case ActorStoppedException stopped -> new ActorStoppedException(text, stopped.getCause(), true);
            case UnhandledMessageException _ -> new UnhandledMessageException(text, true);
            // The ask was rejected while following its actor to another node. The other types mean "unprocessed" on
            // every node, so they must be wrapped, except for a delivery, whose sender retries depending on the type.
            default ->
                delivery() != null
                        ? exception
                        : new ActorFailedException(
                                asked.path() + " stashed " + Descriptions.name(message()) + ", which was then rejected",
                                exception);
        };
    }

    /** Whether the caller stopped waiting before there was a result. */
    final boolean hasCallerGivenUp() {
        return outcome instanceof CallerGaveUp;
    }

    /** Publishes a reply that can no longer reach the caller as a dead letter. */
    public final void reportLateReply(@Nullable Object reply) {
        if (reply != null && !(reply instanceof RequestStatus)) {
            var reason = "a reply to " + Descriptions.name(message()) + " of " + asked.path()
                    + (hasCallerGivenUp() ? ", but the asker has stopped waiting" : ", which was answered before");
            events().publish(new SystemEvent.DeadLetter("/asker", reply, reason));
        }
    }

    @Override
    public String toString() {
        return "ask " + Descriptions.name(message()) + " of " + asked.path();
    }
}
