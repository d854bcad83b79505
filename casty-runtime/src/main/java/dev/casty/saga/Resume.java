package dev.casty.saga;

/**
 * Continues a saga whose pending effect an operator has dropped, and replies with its status. It does no harm at any
 * other time. A saga that {@linkplain SagaStatus#needsOperator needs an operator} takes a {@link Resolve} instead.
 *
 * @since 0.1.0
 */
public record Resume() {}
