package dev.casty.runtime.actor.supervision;

import org.jspecify.annotations.Nullable;

/** One failure of an actor. Compared by identity, so that a decision about an earlier failure can be ignored. */
public final class ActorFailure {
    private final Throwable cause;
    private final @Nullable Object message;
    private final boolean isRetried;

    public ActorFailure(Throwable cause, @Nullable Object message, boolean isRetried) {
        this.cause = cause;
        this.message = message;
        this.isRetried = isRetried;
    }

    public Throwable cause() {
        return cause;
    }

    /** Returns the message that was being handled, or null if a hook, the constructor or a sibling failed. */
    public @Nullable Object message() {
        return message;
    }

    /** Whether the message is a delivery, a reply or a reminder, whose attempts the retry policy limits. */
    public boolean isRetried() {
        return isRetried;
    }
}
