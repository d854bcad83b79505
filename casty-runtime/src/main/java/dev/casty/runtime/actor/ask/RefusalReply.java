package dev.casty.runtime.actor.ask;

import dev.casty.ActorFailedException;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.AsyncFailure;

/**
 * An error that a handler gives as its reply. It is held back like any reply, because it can reveal the actor's state.
 *
 * @param text the message of the caller's exception
 * @param cause the cause of the caller's exception
 */
public record RefusalReply(Ask ask, String text, Throwable cause) implements ReplyEffect {
    @Override
    public void release() {
        AskFailure why = () -> new ActorFailedException(text, cause);
        if (!ask.fail(ask.isDeferred() ? new AsyncFailure(why) : why)) {
            ask.reportLateReply(cause);
        }
    }
}
