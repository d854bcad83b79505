package dev.casty.runtime.durable.effects.context;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of an attempt.
 *
 * @param reply what the receiver's handler has returned
 * @param failure null if the receiver has handled the delivery
 * @param isPermanent whether the receiver has declared the failure not worth retrying
 */
public record AttemptResult(
        @Nullable Object reply, @Nullable Throwable failure, boolean isPermanent) {
    public static final AttemptResult HANDLED = new AttemptResult(null, null, false);
}
