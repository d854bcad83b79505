package dev.casty.saga;

/**
 * Runs before each attempt of a step or an undo method, if the system provides one. A test uses it to make any step
 * fail.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface StepInterceptor {
    /** Anything that this method throws counts as thrown by the step. */
    void before(StepId step, boolean isUndo) throws Exception;
}
