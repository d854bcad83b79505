package dev.casty.saga;

/**
 * Asks a saga for its {@link SagaStatus}. A saga that has not been started refuses with a
 * {@code NoSuchElementException}.
 *
 * @since 0.1.0
 */
public record GetStatus() {}
