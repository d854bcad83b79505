package dev.casty.saga;

/**
 * Identifies a step of one saga. All attempts of the step and of its undo method get the same id, so use {@link #toString} as the
 * idempotency key for an external service.
 *
 * @param saga the saga's name, such as {@code trip-42}
 * @param step the step's stable name
 *
 * @since 0.1.0
 */
public record StepId(String saga, String step) {
    /** Returns the id in a form that never changes, such as {@code trip-42/car}. */
    @Override
    public String toString() {
        return saga + "/" + step;
    }
}
