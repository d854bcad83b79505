package dev.casty.runtime.cell;

import org.jspecify.annotations.Nullable;

/**
 * One failure of an actor. Compared by identity: a decision that comes for an older failure is out of date.
 */
final class ActorFailure {
    private final Throwable cause;
    private final @Nullable Object message;
    private final boolean isRetried;

    ActorFailure(Throwable cause, @Nullable Object message) {
        this(cause, message, false);
    }

    ActorFailure(Throwable cause, @Nullable Object message, boolean isRetried) {
        this.isRetried = isRetried;
        this.cause = cause;
        this.message = message;
    }

    /** What was thrown. */
    Throwable cause() {
        return cause;
    }

    /** The message that was being handled; null in a hook or the constructor, or if it was a sibling that failed. */
    @Nullable
    Object message() {
        return message;
    }

    /** Whether the message is a delivery, a reply or a reminder, whose attempts the retry policy limits. */
    boolean isRetried() {
        return isRetried;
    }
}
