package dev.casty.runtime.cell;

import dev.casty.runtime.mailbox.Envelope;
import dev.casty.runtime.telemetry.ObservedMessage;
import org.jspecify.annotations.Nullable;

/** A timer's message that was stashed: it is brought back to the same instance, and no other. */
final class StashedTimerMessage extends Envelope {
    private final Object content;

    /** Of a message, or of an {@link ObservedMessage} with one. */
    StashedTimerMessage(Object content) {
        this.content = content;
    }

    @Override
    public Object message() {
        return ObservedMessage.plain(content);
    }

    @Nullable
    ObservedMessage observed() {
        return content instanceof ObservedMessage observed ? observed : null;
    }
}
