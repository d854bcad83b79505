package dev.casty.runtime.actor.ask;

import dev.casty.runtime.actor.host.AskFailure;

/**
 * The failure of an ask, held back until the actor's changes are durable. It waits like a reply, because whether a
 * handler fails, or exists at all, depends on the actor's state.
 */
public record FailureReply(Ask ask, AskFailure failure) implements ReplyEffect {
    @Override
    public void release() {
        ask.fail(failure);
    }
}
