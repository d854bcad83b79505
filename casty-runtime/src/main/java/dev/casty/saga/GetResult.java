package dev.casty.saga;

/**
 * Waits for a saga's end. The reply is the value of its {@code @End} method, or a refusal with a {@link SagaFailedException} once it
 * has been undone. Send it as a call or with {@code once} to keep waiting through a failover.
 *
 * @since 0.1.0
 */
public record GetResult() {}
