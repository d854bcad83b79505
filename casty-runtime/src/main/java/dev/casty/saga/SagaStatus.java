package dev.casty.saga;

import java.time.Instant;
import java.util.List;

/**
 * The position of a saga.
 *
 * @param step the step that is running or being undone; empty after the end
 * @param completed the steps that are done and have not been undone, oldest first
 * @param reason why the saga is or will be undone, or why it {@linkplain #needsOperator needs an operator}; otherwise
 *     empty
 * @param since when the step began or the saga ended
 *
 * @since 0.1.0
 */
public record SagaStatus(Phase phase, String step, List<String> completed, String reason, Instant since) {
    /** The beginning of the reason of a saga that waits for an operator. */
    public static final String NEEDS_OPERATOR = "waits for an operator: ";

    /** Copies the steps. */
    public SagaStatus {
        completed = List.copyOf(completed);
    }

    /** The direction of a saga, or its outcome. */
    public enum Phase {
        RUNNING,
        COMPLETED,
        UNDOING,
        UNDONE
    }

    /** Returns whether the saga can go neither forward nor back until it gets a {@link Resolve}. */
    public boolean needsOperator() {
        return reason.startsWith(NEEDS_OPERATOR);
    }

    /** Returns whether the saga is completed or undone. */
    public boolean hasEnded() {
        return phase == Phase.COMPLETED || phase == Phase.UNDONE;
    }
}
