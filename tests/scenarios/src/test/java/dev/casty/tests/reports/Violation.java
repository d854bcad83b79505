package dev.casty.tests.reports;

import org.jspecify.annotations.Nullable;

/** A difference between what a run has done and what the guide promises. It ends the run. */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int MAX_VALUE_LENGTH = 40;

    enum Kind {
        START_FAILED,
        REQUEST_FAILED,
        WRONG_STATE,
        WRONG_VIEW,
        VIEW_UNAVAILABLE,
        WRONG_SQL_VIEW,
        WRONG_HISTORY,
        WRONG_PROJECTION,
        PROJECTION_STUCK,
        NOT_ERASED,
        OPERATION_FAILED
    }

    final Kind kind;

    Violation(Kind kind, String message) {
        this(kind, message, null);
    }

    Violation(Kind kind, String message, @Nullable Throwable cause) {
        super(kind + ": " + message + (cause == null ? "" : ": " + cause), cause);
        this.kind = kind;
    }

    static void requireEqual(Kind kind, String subject, Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new Violation(kind, subject + "\n  must be " + brief(expected) + "\n  but was " + brief(actual));
        }
    }

    /** Shortens the long strings within a value, and escapes their control characters. */
    static String brief(@Nullable Object value) {
        return String.valueOf(value)
                .replaceAll("(.)\\1{" + MAX_VALUE_LENGTH + ",}+", "$1$1$1...")
                .replace("\0", "\\0")
                .replace("\n", "\\n");
    }
}
