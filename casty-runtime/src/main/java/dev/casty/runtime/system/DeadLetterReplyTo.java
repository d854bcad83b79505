package dev.casty.runtime.system;

import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.runtime.actor.event.EventBus;
import org.jspecify.annotations.Nullable;

/** A stand-in for a caller that is no longer waiting, which turns every reply into a dead letter. */
record DeadLetterReplyTo(EventBus events) implements ReplyTo<Object> {
    @Override
    public void send(@Nullable Object reply) {
        if (reply != null) {
            drop(reply);
        }
    }

    @Override
    public void fail(Throwable cause) {
        drop(cause);
    }

    private void drop(Object reply) {
        events.publish(new SystemEvent.DeadLetter("/asker", reply, "the asker is no longer waiting"));
    }
}
