package dev.casty.runtime.actor.supervision;

import org.jspecify.annotations.Nullable;

/** One failure of an actor. Compared by identity, so that a decision about an earlier failure can be ignored. */
public final class ActorFailure {
    private final Throwable cause;
    private final @Nullable Object message;
    private final boolean isRetried;
    private final String effectId;

    public ActorFailure(Throwable cause, @Nullable Object message) {
        this(cause, message, false, "");
    }

    public ActorFailure(Throwable cause, @Nullable Object message, boolean isRetried, String effectId) {
        this.cause = cause;
        this.message = message;
        this.isRetried = isRetried;
        this.effectId = effectId;
    }

    public Throwable cause() {
        return cause;
    }

    /** Returns the message that was being handled, or null if a hook, the constructor or a sibling failed. */
    public @Nullable Object message() {
        return message;
    }

    /** Whether the message is an effect or a {@code once} request, whose failures don't count toward the restart limit. */
    public boolean isRetried() {
        return isRetried;
    }

    /** Whether Casty itself retries the message, with a backoff. */
    public boolean isOfEffect() {
        return !effectId.isEmpty();
    }

    /** Returns the id that all attempts of the effect share, or an empty string. */
    public String effectId() {
        return effectId;
    }
}
