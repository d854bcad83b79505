package dev.casty.runtime.actor.telemetry;

import dev.casty.spi.OnceKey;
import dev.casty.spi.Operation;
import java.util.Objects;
import java.util.Optional;

/** Formats message types and exceptions for use in log lines and error messages. */
public final class Descriptions {
    private static final int MAX_CAUSES = 32;
    private static final String CAUSED_BY = "; caused by ";

    private Descriptions() {}

    /** Returns the name of an operation, or that of any other message's class, without its package. */
    public static String name(Object message) {
        return message instanceof Operation<?> operation
                ? operation.name(false)
                : TypeNames.shortName(message.getClass());
    }

    /** Like {@link #name}, with the package. */
    public static String qualifiedName(Object message) {
        return message instanceof Operation<?> operation
                ? operation.name(true)
                : message.getClass().getName();
    }

    /** Explains how to send an operation that was asked of a one-way ref. Returns empty for any other message. */
    public static Optional<String> howToSend(Object asked) {
        var message = asked instanceof OnceKey.Request once ? once.message() : asked;
        if (!(message instanceof Operation<?> operation)) {
            return Optional.empty();
        }
        var name = operation.name(false);
        var method = name.substring(name.lastIndexOf('.') + 1);
        return Optional.of("To deliver a call of " + name + ", write deliverTo(...).send()." + method + "(...)");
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
        return withRootCause(describe(thrown), thrown);
    }

    /** Appends an exception's root cause to a description that lacks it. */
    public static String withRootCause(String text, Throwable thrown) {
        if (text.contains(CAUSED_BY)) {
            return text; // added by the node that had the whole chain of causes
        }
        var rootText = describe(rootCause(thrown));
        return text.contains(rootText.substring(rootText.indexOf(':') + 1)) ? text : text + CAUSED_BY + rootText;
    }

    /** Returns the end of an exception's chain of causes, which may be the exception itself. */
    public static Throwable rootCause(Throwable thrown) {
        var root = thrown;
        for (int depth = 0; depth < MAX_CAUSES; depth++) {
            root = Objects.requireNonNullElse(root.getCause(), root);
        }
        return root;
    }

    /** Omits the middle of a long description, because its end has the root cause. */
    public static String abbreviate(String text, int maxCodePoints) {
        int half = maxCodePoints / 2;
        return text.codePointCount(0, text.length()) <= maxCodePoints
                ? text
                : text.substring(0, text.offsetByCodePoints(0, half)) + " ... "
                        + text.substring(text.offsetByCodePoints(text.length(), -half));
    }
}
