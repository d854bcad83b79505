package dev.casty.saga;

/**
 * Identifies a step of one saga. All attempts of the step and of its undo method get the same id, so use
 * {@link #toString} as the idempotency key for an external service. A later run under the same key has other ids.
 *
 * @param saga the saga's name, such as {@code trip-42}, followed from the second run on by its number, as in
 *     {@code trip-42/2}
 * @param step the step's stable name
 *
 * @since 0.1.0
 */
public record StepId(String saga, String step) {
    /**
     * Returns an id for undoing this step, such as {@code trip-42/car/undo}, for a service that rejects a key it has
     * seen.
     */
    public StepId forUndo() {
        return new StepId(saga, step + "/undo");
    }

    /** Returns the id in a form that never changes, such as {@code trip-42/car}. */
    @Override
    public String toString() {
        return saga + "/" + step;
    }
}
