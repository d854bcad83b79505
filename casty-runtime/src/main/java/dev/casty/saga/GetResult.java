package dev.casty.saga;

/**
 * Waits for a saga's end. The reply is the value of its {@code @End} method. A saga that has been undone refuses, with
 * the declared refusal that has failed its step, or else with a {@link SagaFailedException}. Send it as a call or with
 * {@code once} to keep waiting through a failover. The result expires with the saga's {@code @RequestRetention}.
 *
 * @since 0.1.0
 */
public record GetResult() {}
