package dev.casty.runtime.ask;

import dev.casty.ActorFailedException;
import dev.casty.AskException;
import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.runtime.event.EventBus;
import dev.casty.runtime.host.Effect;
import dev.casty.runtime.host.Failure;
import dev.casty.runtime.host.LateFailure;
import dev.casty.runtime.host.Participant;
import dev.casty.runtime.host.PendingAsk;
import dev.casty.runtime.host.PermanentFailure;
import dev.casty.runtime.host.StateLostException;
import dev.casty.runtime.host.Wording;
import dev.casty.runtime.mailbox.Envelope;
import dev.casty.runtime.telemetry.ObservedMessage;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message and the one who waits for its reply; what lies in the mailbox of the one who was asked. The first outcome
 * counts, whoever brings it: the handler, somebody with the {@link ReplyTo}, the end of the actor, or the time-out.
 *
 * <p>As an effect it is the handler's own {@linkplain #toAnswer reply}.
 */
public abstract class Ask extends Envelope implements PendingAsk, Effect {
    private static final VarHandle OUTCOME;

    static {
        try {
            OUTCOME = MethodHandles.lookup().findVarHandle(Ask.class, "outcome", Object.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** Stands for a reply of null, because null stands for no outcome yet. */
    private static final Object NULL = new Object();

    /** Stands for an asker who has left: what comes now comes too late. */
    interface Departure extends Failure {}

    /** An asker who has left of its own accord. */
    private enum Abandoned implements Departure {
        INSTANCE;

        @Override
        public AskException toException() {
            throw new IllegalStateException("nobody waits for an abandoned ask");
        }
    }

    /** What stands in place of an outcome until there is one: who wants to be told of it. */
    protected interface Listener {}

    /** The message, or an {@link ObservedMessage} with it: a field of its own would make each ask larger. */
    private final Object content;

    private final Participant asked;
    private volatile @Nullable Object outcome;
    private volatile boolean deferred;
    /**
     * The handler's reply, while that waits for a disk. In an {@link Answer}, as the replies of others, it would be one more cache line that the journal's thread
     * fetches from the actor's core for each ask.
     */
    private @Nullable Object answer;

    /** An ask without an outcome yet. */
    protected Ask(Object content, Participant asked) {
        this.content = content;
        this.asked = asked;
    }

    /** The question. */
    @Override
    public final Object message() {
        return ObservedMessage.plain(content);
    }

    @Override
    public final Map<String, String> texts() {
        return ObservedMessage.textsOf(content);
    }

    /** What listeners are told of it; null if nobody listens. */
    public final @Nullable ObservedMessage observed() {
        return content instanceof ObservedMessage observed ? observed : null;
    }

    @Override
    public final Participant asked() {
        return asked;
    }

    @Override
    public boolean isBlocking() {
        return false;
    }

    /** Says that the handler has ended, or may end, before the reply: nobody blocks the actor on account of this ask. */
    public final void defer() {
        deferred = true;
    }

    @Override
    public final boolean isDeferred() {
        return deferred;
    }

    @Override
    public final boolean isDone() {
        var now = outcome;
        return now != null && !(now instanceof Listener);
    }

    /** Who listens, or null. */
    final @Nullable Listener listener() {
        return outcome instanceof Listener listener ? listener : null;
    }

    /** Lets somebody listen in place of {@code before}. False if that is not who listens, or there is an outcome. */
    final boolean listen(@Nullable Listener before, Listener listener) {
        return OUTCOME.compareAndSet(this, before, listener);
    }

    @Override
    public final void answer(@Nullable Object reply) {
        if (!complete(reply)) {
            tooLate(reply);
        }
    }

    /** As {@link #answer}; false if there was an outcome already. */
    public final boolean complete(@Nullable Object reply) {
        return conclude(reply == null ? NULL : reply);
    }

    /** The reply of the handler, to be released when it may be told. For the thread of the one who was asked. */
    public final Effect toAnswer(@Nullable Object reply) {
        if (answer != null) {
            // The handler has put the message aside after it had replied.
            return new Answer(this, reply);
        }
        answer = reply == null ? NULL : reply;
        return this;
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
    public final boolean fail(Failure failure) {
        return conclude(failure);
    }

    private boolean conclude(Object result) {
        while (true) {
            var before = outcome;
            if (before != null && !(before instanceof Listener)) {
                return false;
            }
            if (OUTCOME.compareAndSet(this, before, result)) {
                concluded((Listener) before);
                return true;
            }
        }
    }

    /** Ends the wait without an outcome: the asker has left. */
    final boolean abandon() {
        while (true) {
            var before = outcome;
            if (before != null && !(before instanceof Listener)) {
                return false;
            }
            if (OUTCOME.compareAndSet(this, before, Abandoned.INSTANCE)) {
                return true;
            }
        }
    }

    /** Whether the asker has left of its own accord, so that there is neither a reply nor a failure. */
    final boolean isAbandoned() {
        return outcome == Abandoned.INSTANCE;
    }

    /** Where replies are reported that nobody will see. */
    protected abstract EventBus events();

    /** Tells the asker. Runs on the thread that brought the outcome, which may be a worker. */
    protected abstract void concluded(@Nullable Listener listener);

    /** The failure as the asker sees it. */
    protected AskException asSeen(AskException why) {
        return why;
    }

    /** The reply; only when it is done. */
    protected final @Nullable Object result() {
        var result = Objects.requireNonNull(outcome, "outcome");
        if (result instanceof Failure failure) {
            throw asSeen(failure.toException());
        }
        return result == NULL ? null : result;
    }

    @Override
    public final void send(Object reply) {
        asked.whenSafe(new Answer(this, reply));
    }

    @Override
    public final void acknowledge() {
        asked.whenSafe(new Answer(this, null));
    }

    @Override
    public final void refuseWhenSafe(Failure failure) {
        asked.whenSafe(new Unanswered(this, failure));
    }

    /** No reply, because what the asker, or the one who was asked, did before it is undone. */
    @Override
    public final void refuse(String reason, Throwable cause) {
        if (cause instanceof StateLostException lost) {
            var text = asked.path() + " did not answer " + Wording.name(message()) + ": " + cause.getMessage();
            fail(() -> lost.toAskException(text));
        } else {
            fail(() -> new ActorFailedException(
                    asked.path() + " did not answer " + Wording.name(message()) + ": " + reason + ": "
                            + Wording.describe(cause),
                    cause));
        }
    }

    @Override
    public final void fail(Throwable cause) {
        Objects.requireNonNull(cause, "cause");
        var text =
                asked.path() + " answered " + Wording.name(message()) + " with a failure: " + Wording.describe(cause);
        asked.whenSafe(new Rejection(this, text, cause));
    }

    /** Why there is no reply; null if there is one. Only when it is done. */
    final @Nullable Throwable failure() {
        return outcome instanceof Failure failure ? failure.toException() : null;
    }

    /** Whether it has failed, but not its handler. */
    public final boolean hasFailedLate() {
        return outcome instanceof LateFailure;
    }

    /** Whether another node has reported its failure as not worth retrying. */
    final boolean hasFailedPermanently() {
        return outcome instanceof PermanentFailure;
    }

    /** Whether the asker had left when the outcome was decided. */
    final boolean hasDeparted() {
        return outcome instanceof Departure;
    }

    /** Reports a reply that nobody will see. */
    public final void tooLate(@Nullable Object reply) {
        if (reply != null) {
            var reason = hasDeparted()
                    ? "a reply to " + Wording.name(message()) + " of " + asked.path()
                            + ", but the asker has stopped waiting"
                    : "a reply to " + Wording.name(message()) + " of " + asked.path() + ", which was answered before";
            events().publish(new SystemEvent.DeadLetter("/asker", reply, reason));
        }
    }

    @Override
    public String toString() {
        return "ask " + Wording.name(message()) + " of " + asked.path();
    }
}
