package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.durable.effects.verdict.Verdict;
import dev.casty.saga.SagaStatus.Phase;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The position and the obligations of a saga.
 *
 * @param step the current step; empty if only the end is left
 * @param reason why the saga is or will be undone, or an empty string
 * @param completed the steps that have taken effect, or may have, oldest first
 * @param point the final step that has succeeded, or an empty string
 * @param heldAfter null unless the saga waits for a release that has a further step before the current one. It is then the
 *     last step that the saga has passed, or an empty string if there is none
 */
record SagaState(
        Phase phase,
        String step,
        Stage stage,
        Work work,
        String reason,
        List<Completed> completed,
        String point,
        Replacements replacements,
        @Nullable String heldAfter) {
    static final SagaState NEW =
            new SagaState(Phase.RUNNING, "", Stage.DECIDING, Work.NONE, "", List.of(), "", Replacements.NONE, null);

    /** The progress of the current step, or of its undo method. The ordinals are stored. */
    enum Stage {
        /** The step's condition has yet to be evaluated. */
        DECIDING,
        ATTEMPTING,
        /** An attempt is committed, and calls are open. */
        CALLING,
        /** An {@code @Await} or {@code @Sleep} step is waiting. */
        WAITING,
        /** Only an operator can continue the saga. */
        BLOCKED,
        ENDED
    }

    /** How much of a step has happened. The ordinals are stored. */
    enum Effect {
        NONE,
        /** Its external work may have happened, and none of its calls has. */
        UNCERTAIN,
        COMMITTED,
        /** Like {@link #UNCERTAIN}, but that work is a transaction, whose outcome another attempt reveals. */
        TRANSACTION_IN_DOUBT,
        /** Its transaction is committed, and none of its calls has happened. */
        TRANSACTION_COMMITTED,
        /** An attempt is committed, but it has caught the refusal or the abort of its transaction. */
        COMMITTED_WITHOUT_TRANSACTION;

        /** Whether the step has a transaction that is not known to be committed. */
        boolean lacksTransaction() {
            return this == TRANSACTION_IN_DOUBT || this == COMMITTED_WITHOUT_TRANSACTION;
        }

        /** Returns the form in which the verdict on a step without a transaction is stored. */
        static Effect of(Verdict verdict) {
            return switch (verdict) {
                case NOTHING -> NONE;
                case DONE -> COMMITTED;
                case UNKNOWN -> UNCERTAIN;
            };
        }

        boolean isOfTransaction() {
            return this == TRANSACTION_IN_DOUBT || this == TRANSACTION_COMMITTED;
        }
    }

    /**
     * The facts about the current step.
     *
     * @param isUndo whether its undo method is running, which doesn't change the effect
     * @param hasFailedAttempt whether an attempt is known to have ended without an outcome
     * @param calls the number of its calls, up to {@link #SEVERAL}
     * @param hasUnknownCall whether a call has failed although it may have taken effect, so that no retry is safe
     * @param failure the first reason why it has failed, or an empty string
     * @param givenUp why its calls were withdrawn, or an empty string
     */
    record Work(
            boolean isUndo,
            Effect effect,
            boolean hasFailedAttempt,
            int calls,
            boolean hasUnknownCall,
            String failure,
            String givenUp) {
        static final int SEVERAL = 2;
        static final Work NONE = of(false, Effect.NONE);

        static Work of(boolean isUndo, Effect effect) {
            return new Work(isUndo, effect, false, 0, false, "", "");
        }

        Work with(Effect next) {
            return isUndo ? this : new Work(false, next, hasFailedAttempt, calls, hasUnknownCall, failure, givenUp);
        }

        Work withFailedAttempt() {
            return new Work(isUndo, effect, true, calls, hasUnknownCall, failure, givenUp);
        }

        Work withCalls(int added, boolean isUnknown) {
            int total = Math.min(calls + added, SEVERAL);
            return new Work(isUndo, effect, hasFailedAttempt, total, hasUnknownCall || isUnknown, failure, givenUp);
        }

        Work failed(String why) {
            var first = failure.isEmpty() ? why : failure;
            return new Work(isUndo, effect, hasFailedAttempt, calls, hasUnknownCall, first, givenUp);
        }

        Work givenUp(String why) {
            return new Work(isUndo, effect, hasFailedAttempt, calls, hasUnknownCall, failure, why);
        }

        Work retried() {
            return new Work(isUndo, effect, hasFailedAttempt, calls, false, "", "");
        }
    }

    /**
     * A step that has taken effect, or may have.
     *
     * @param owesUndo whether the release that ran it had an undo method for it
     */
    record Completed(String step, Effect effect, boolean owesUndo) {}

    /**
     * The decisions about retired steps and their replacements, which also bind a release that doesn't link the two.
     *
     * @param settled the steps whose work the saga has begun or skipped, in either form
     * @param promised the replacements for whose sake the saga has skipped a retired step
     */
    record Replacements(Set<String> settled, Set<String> promised) {
        static final Replacements NONE = new Replacements(Set.of(), Set.of());
    }

    SagaState with(Work next) {
        return new SagaState(phase, step, stage, next, reason, completed, point, replacements, heldAfter);
    }

    boolean isPastPoint() {
        return !point.isEmpty();
    }

    /** Whether the step, or its undo method, is due for an attempt. */
    boolean isAttempting(String name, boolean isUndo) {
        return stage == Stage.ATTEMPTING && step.equals(name) && work.isUndo() == isUndo;
    }
}
