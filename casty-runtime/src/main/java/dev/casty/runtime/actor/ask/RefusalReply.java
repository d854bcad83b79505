package dev.casty.runtime.actor.ask;

import dev.casty.ActorFailedException;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.AsyncFailure;
import dev.casty.runtime.actor.telemetry.Descriptions;

/**
 * An error that a handler gives as its reply. It is held back like any reply, because it can reveal the actor's state.
 *
 * @param text the message of the caller's exception
 * @param cause the cause of the caller's exception, or a {@link DeclaredRefusal}
 */
public record RefusalReply(Ask ask, String text, Throwable cause) implements ReplyEffect {
    /** Returns the reply of the actor with this path. A declared refusal needs no text. */
    public static RefusalReply of(Ask ask, String path, Throwable cause) {
        var text = cause instanceof DeclaredRefusal
                ? ""
                : path + " answered " + Descriptions.name(ask.message()) + " with a failure: "
                        + Descriptions.describe(cause);
        return new RefusalReply(ask, text, cause);
    }

    @Override
    public void release() {
        AskFailure why =
                cause instanceof DeclaredRefusal refusal ? refusal : () -> new ActorFailedException(text, cause);
        if (!ask.fail(ask.isDeferred() ? new AsyncFailure(why) : why)) {
            ask.reportLateReply(DeclaredRefusal.unwrap(cause));
        }
    }
}
