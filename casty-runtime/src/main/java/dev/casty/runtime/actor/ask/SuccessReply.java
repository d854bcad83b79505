package dev.casty.runtime.actor.ask;

import org.jspecify.annotations.Nullable;

/**
 * A successful reply that is held back until the replying actor's changes are durable.
 *
 * @param reply the value, or null for an acknowledgement
 */
public record SuccessReply(Ask ask, @Nullable Object reply) implements ReplyEffect {
    @Override
    public void release() {
        ask.answer(reply);
    }
}
