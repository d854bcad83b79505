package dev.casty.runtime.cell;

import org.jspecify.annotations.Nullable;

/** One failure of an actor. Compared by identity, so that a decision about an earlier failure can be ignored. */
final class ActorFailure {
    private final Throwable cause;
    private final @Nullable Object message;
    private final boolean isRetried;

    ActorFailure(Throwable cause, @Nullable Object message, boolean isRetried) {
        this.cause = cause;
        this.message = message;
        this.isRetried = isRetried;
    }

    Throwable cause() {
        return cause;
    }

    /** Returns the message that was being handled, or null if a hook, the constructor or a sibling failed. */
    @Nullable
    Object message() {
        return message;
    }

    /** Whether the message is a delivery, a reply or a reminder, whose attempts the retry policy limits. */
    boolean isRetried() {
        return isRetried;
    }
}
