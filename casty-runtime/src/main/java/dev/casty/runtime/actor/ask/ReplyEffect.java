package dev.casty.runtime.actor.ask;

import dev.casty.runtime.actor.host.DeferredEffect;

/** An outcome of an ask that is held back until the replying actor's changes are durable. */
interface ReplyEffect extends DeferredEffect {
    Ask ask();

    @Override
    default void refuse(String reason, Throwable cause) {
        ask().refuse(reason, cause);
    }

    @Override
    default boolean isReply() {
        return true;
    }
}
