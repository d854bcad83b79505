package dev.casty.runtime.actor.ask;

import dev.casty.ActorFailedException;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.ClassifiedFailure;
import dev.casty.runtime.actor.host.DeferredEffect;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an ask, held back until the replying actor's changes are durable. A failure waits like a value, because it
 * depends on the state too.
 *
 * @param outcome the reply, an {@link AskFailure}, or null for an acknowledgement
 * @param refusal the exception if the actor has given one as its reply, otherwise null
 */
public record HeldReply(
        Ask ask, @Nullable Object outcome, @Nullable Throwable refusal) implements DeferredEffect {
    public static final String LOST_CHANGE =
            "a callback modified fields of an instance that was restarted, stopped or rolled back, so the changes are"
                    + " lost. Use ctx.pipeToSelf(...), send a message to self, and modify the fields in its handler";

    /** Fails a reply that may depend on a lost change. */
    public static void refuseForLostChange(DeferredEffect reply) {
        reply.refuse("its reply may depend on a lost change", new IllegalStateException(LOST_CHANGE));
    }

    private static final Object LATER = new Object();

    public static HeldReply of(Ask ask, @Nullable Object reply) {
        return new HeldReply(ask, reply, null);
    }

    public static HeldReply failure(Ask ask, AskFailure failure) {
        return new HeldReply(ask, failure, null);
    }

    /** Returns the reply of an actor that answers with an exception. The text is the message of the caller's exception. */
    public static HeldReply refusal(Ask ask, String text, Throwable cause) {
        AskFailure failure =
                cause instanceof DeclaredRefusal declared ? declared : () -> new ActorFailedException(text, cause);
        return new HeldReply(ask, failure, cause);
    }

    public static HeldReply refusal(Ask ask, Throwable cause) {
        var text = cause instanceof DeclaredRefusal
                ? ""
                : OutcomeCodec.describeRefusal(ask.asked().path(), ask.message(), cause);
        return refusal(ask, text, cause);
    }

    /** Stands for a reply that will follow later, so that the ask fails at once if its handler can't be committed. */
    public static HeldReply later(Ask ask) {
        return new HeldReply(ask, LATER, null);
    }

    @Override
    public void release() {
        if (outcome instanceof AskFailure failure) {
            boolean isAsync = refusal != null && ask.isDeferred();
            if (!ask.fail(isAsync ? new ClassifiedFailure(failure, false) : failure) && refusal != null) {
                ask.reportLateReply(DeclaredRefusal.unwrap(refusal));
            }
        } else if (outcome != LATER) {
            ask.answer(outcome);
        }
    }

    @Override
    public void refuse(String reason, Throwable cause) {
        ask.refuse(reason, cause);
    }

    @Override
    public boolean isReply() {
        return true;
    }
}
