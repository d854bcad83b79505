package dev.casty.runtime.durable.effects;

import org.jspecify.annotations.Nullable;

/**
 * What an actor remembers of a request id.
 *
 * @param refusal the stored refusal, marked if it is a declared one; null if the request was not refused
 */
public record PriorUse(boolean exists, @Nullable Throwable refusal) {
    public static final PriorUse NONE = new PriorUse(false, null);
}
