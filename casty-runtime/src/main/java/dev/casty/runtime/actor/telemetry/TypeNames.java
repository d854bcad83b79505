package dev.casty.runtime.actor.telemetry;

import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.spi.Operation;

/** The names of messages without their packages, cached by class. */
final class TypeNames extends ClassValue<String> {
    /** The name of a continuation, which is the only envelope that isn't named after its content. */
    static final String CONTINUATION = "pipeToSelf";

    private static final TypeNames ALL = new TypeNames();

    private TypeNames() {}

    static String of(Object message) {
        return message instanceof Operation<?> operation ? operation.name(false) : ALL.get(message.getClass());
    }

    @Override
    protected String computeValue(Class<?> type) {
        return Envelope.class.isAssignableFrom(type) ? CONTINUATION : shortName(type);
    }

    static String shortName(Class<?> type) {
        var full = type.getName();
        return full.substring(full.lastIndexOf('.') + 1).replace('$', '.');
    }
}
