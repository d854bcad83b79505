package dev.casty.runtime.actor.timer;

import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import org.jspecify.annotations.Nullable;

/** Wraps a timer's message in the stash, so that it can be dropped when the instance that started the timer ends. */
public final class StashedTimerMessage extends Envelope {
    /** The message, or an {@link ObservedMessage} that contains it. */
    private final Object content;

    public StashedTimerMessage(Object content) {
        this.content = content;
    }

    @Override
    public Object message() {
        return ObservedMessage.unwrap(content);
    }

    public @Nullable ObservedMessage observed() {
        return content instanceof ObservedMessage observed ? observed : null;
    }
}
