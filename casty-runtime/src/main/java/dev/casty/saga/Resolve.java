package dev.casty.saga;

import java.util.Objects;

/**
 * An operator's decision about a saga that {@linkplain SagaStatus#needsOperator waits for one}, or whose step keeps
 * failing. The saga replies with its status, and refuses if it is at another step, so a repetition can't skip a second
 * step.
 *
 * @param step the {@linkplain SagaStatus#step step} at which the saga is
 * @since 0.1.0
 */
public record Resolve(String step, Action action) {
    /** The decisions. */
    public enum Action {
        /**
         * Runs the step or its undo method again. If it has made calls, only the refused ones are repeated, and none if
         * a result is unknown.
         */
        RETRY,
        /** Continues as if the step or its undo method had succeeded. The operator does the remaining work by hand. */
        SKIP,
        /**
         * Undoes the saga despite its point of no return. The operator reverses the steps without an undo method by
         * hand.
         */
        UNDO
    }

    /** Rejects null components. */
    public Resolve {
        Objects.requireNonNull(step, "step");
        Objects.requireNonNull(action, "action");
    }

    /** Creates the decision {@link Action#RETRY}. */
    public static Resolve retry(String step) {
        return new Resolve(step, Action.RETRY);
    }

    /** Creates the decision {@link Action#SKIP}. */
    public static Resolve skip(String step) {
        return new Resolve(step, Action.SKIP);
    }

    /** Creates the decision {@link Action#UNDO}. */
    public static Resolve undo(String step) {
        return new Resolve(step, Action.UNDO);
    }
}
