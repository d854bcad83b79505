package dev.casty;

import org.jspecify.annotations.Nullable;

/**
 * The result of a call, which an {@link dev.casty.annotation.OnResult} method receives.
 *
 * @param <R> the receiver's reply type; {@code Void} if its handler returns nothing
 * @since 0.1.0
 */
public sealed interface Result<R extends @Nullable Object> {
    /**
     * The receiver has handled the call. If it is durable, its change is committed.
     *
     * @param reply the receiver's reply; null if its handler returns nothing
     */
    record Done<R extends @Nullable Object>(R reply) implements Result<R> {}

    /**
     * The receiver has called {@code ctx.refuse} or {@code ReplyTo.fail}, or has thrown a declared refusal or an
     * exception that its {@code @Retry} annotation excludes from retries.
     *
     * @param reason the exception's message, or the name of its class if it has none
     */
    record Refused<R extends @Nullable Object>(String reason) implements Result<R> {}

    /**
     * No reply arrived before the deadline, or the receiver will never give one. The call may or may not take effect. A
     * durable receiver never handles it after a later delivery or call from the same sender, so it is safe to deliver a
     * compensation, which must cope with a call that never took effect.
     */
    record Unknown<R extends @Nullable Object>() implements Result<R> {}
}
