package dev.casty.runtime.actor.telemetry;

import dev.casty.runtime.actor.mailbox.Envelope;

/** A cache of class names without their packages. */
final class TypeNames extends ClassValue<String> {
    /** The name of a continuation, which is the only envelope that isn't named after its content. */
    static final String CONTINUATION = "pipeToSelf";

    private static final TypeNames ALL = new TypeNames();

    private TypeNames() {}

    static String of(Class<?> type) {
        return ALL.get(type);
    }

    @Override
    protected String computeValue(Class<?> type) {
        if (Envelope.class.isAssignableFrom(type)) {
            return CONTINUATION;
        }
        var full = type.getName();
        return full.substring(full.lastIndexOf('.') + 1).replace('$', '.');
    }
}
