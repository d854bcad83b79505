package dev.casty.runtime.host;

/** Formats message types and exceptions for use in log lines and error messages. */
public final class Descriptions {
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
}
