package dev.casty.runtime.host;

import java.util.Objects;

/** Formats message types and exceptions for use in log lines and error messages. */
public final class Descriptions {
    private static final int MAX_CAUSES = 32;

    private Descriptions() {}

    /** Returns the name of a message's class, without its package. */
    public static String name(Object message) {
        var type = message.getClass();
        var full = type.getName();
        return full.substring(full.lastIndexOf('.') + 1).replace('$', '.');
    }

    /** Returns an exception's {@code toString()}, or a fallback if that method throws. */
    public static String describe(Throwable thrown) {
        try {
            return thrown.toString();
        } catch (RuntimeException | Error e) {
            return thrown.getClass().getName() + ", whose toString() threw a "
                    + e.getClass().getName();
        }
    }

    /** Like {@link #describe}, followed by the root cause unless the exception's message already has its text. */
    public static String withRootCause(Throwable thrown) {
        var root = thrown;
        for (int depth = 0; depth < MAX_CAUSES; depth++) {
            root = Objects.requireNonNullElse(root.getCause(), root);
        }
        var text = describe(thrown);
        var rootText = describe(root);
        return text.contains(rootText.substring(rootText.indexOf(':') + 1)) ? text : text + "; caused by " + rootText;
    }
}
