package dev.casty.tests.workflows;

import dev.casty.saga.SagaStatus.Phase;
import dev.casty.tests.workflows.Run.Decision;
import dev.casty.tests.workflows.SagaShape.Change;
import dev.casty.tests.workflows.StepShape.Trait;
import dev.casty.tests.workflows.StepShape.Work;
import dev.casty.tests.workflows.Violation.Kind;
import java.util.Collections;
import java.util.List;

/**
 * Judges one run by what its user wants: every leg has taken effect once, or none has, and an operator is needed only
 * if neither is possible. It knows the class and what happened outside the saga, but nothing of the saga's states.
 */
final class Oracle {
    /** The acceptable reasons to wait for an operator. */
    enum Wait {
        UNDO_REFUSED,
        FAILED_PAST_THE_POINT,
        POINT_PARTLY_DONE,
        POINT_WITH_UNKNOWN_OUTCOME
    }

    private final SagaShape saga;
    private final History history;
    private final Outcome outcome;

    Oracle(SagaShape saga, History history, Outcome outcome) {
        this.saga = saga;
        this.history = history;
        this.outcome = outcome;
    }

    /** Judges a saga that has ended. */
    void checkEnd() throws Violation {
        checkAmounts();
        if (outcome.status().phase() == Phase.COMPLETED) {
            checkCompleted();
        } else {
            checkUndone();
        }
        for (var step : history.accepted) {
            checkKept(step);
        }
        require(!outcome.isReported(), Kind.WRONG_HEALTH, "the saga has ended, but is reported as stuck");
        require(
                !outcome.isUnsettled() || mayLeaveReport() || history.inheritsReport,
                Kind.WRONG_HEALTH,
                "the saga has left a report without a reason");
    }

    /**
     * No undo method reverses the call of the start. And if a crash cuts off a step that delivers and books, nothing shows
     * whether the withheld refund was meant for the booking.
     */
    boolean mayLeaveReport() {
        return (outcome.status().phase() == Phase.UNDONE && saga.callsOutsideSteps())
                || saga.steps().stream()
                        .anyMatch(each -> each.work() == Work.MIXED && each.has(Trait.UNDOABLE) && mayHaveFailed(each));
    }

    /** Judges a saga that has neither ended nor asked for an operator. It may only lack a message. */
    void checkUnfinished() throws Violation {
        checkAmounts();
        var step = saga.step(outcome.status().step());
        require(
                outcome.status().phase() == Phase.RUNNING && step.work() == Work.AWAIT && !step.canExpire(),
                Kind.STALLED,
                "the saga doesn't end");
        if (history.accepted.contains(step.name())) {
            checkKept(step.name());
        }
    }

    /** Judges a saga that waits for an operator, and returns why it has to. */
    Wait checkWait() throws Violation {
        checkAmounts();
        require(outcome.isReported(), Kind.WRONG_HEALTH, "the saga waits, but no node's health reports it");
        var step = saga.step(outcome.status().step());
        if (history.wasRefusedBy(Troubles.undoOf(step.name()))) {
            return Wait.UNDO_REFUSED;
        }
        require(outcome.status().phase() == Phase.RUNNING, Kind.NEEDLESS_WAIT, "no undo was refused");
        require(mayHaveFailed(step), Kind.NEEDLESS_WAIT, step.name() + " had no reason to fail");
        if (irreversibleSteps().stream().anyMatch(each -> each.number() < step.number())) {
            return Wait.FAILED_PAST_THE_POINT;
        }
        require(step.isIrreversible(), Kind.NEEDLESS_WAIT, "the saga could be undone");
        // A saga doesn't rely on method bodies, so any attempt that wasn't refused may have had an external effect.
        if (step.work().books() || outcome.hasNone(step)) {
            return Wait.POINT_WITH_UNKNOWN_OUTCOME;
        }
        require(!outcome.hasAll(step), Kind.NEEDLESS_WAIT, "the accounts know that the step is done");
        return Wait.POINT_PARTLY_DONE;
    }

    private void checkAmounts() throws Violation {
        for (var leg : outcome.effects().entrySet()) {
            require(leg.getValue() == 0 || leg.getValue() == 1, Kind.MONEY_CREATED, "the total is " + leg);
        }
    }

    private void checkCompleted() throws Violation {
        for (var step : saga.steps()) {
            if (!history.resolved.contains(step.name()) || history.run.decision() != Decision.SKIP) {
                checkCompleted(step);
            }
        }
        require(!isOverruled(), Kind.WRONG_STATUS, "the operator has undone the saga");
        require(
                !history.hasAcceptedCancel || !irreversibleSteps().isEmpty(),
                Kind.WRONG_STATUS,
                "the saga has accepted a cancellation, and could be undone");
    }

    private void checkCompleted(StepShape step) throws Violation {
        var name = step.name();
        boolean isInFirst = isInRelease(step, history.startedOnSecondRelease) || wasAddedAhead(step);
        boolean isInLast = isInRelease(step, outcome.isOnSecondRelease());
        if (!history.run.needs(step) || (!isInFirst && !isInLast)) {
            require(outcome.hasNone(step), Kind.EFFECT_LEFT, name + " must be skipped");
        } else if (isInFirst && isInLast && !step.has(Trait.OPTIONAL)) {
            require(outcome.hasAll(step), Kind.EFFECT_MISSING, name + " lacks an effect");
            require(
                    step.work() != Work.AWAIT || outcome.received().contains(name),
                    Kind.EFFECT_MISSING,
                    name + " hasn't got its message");
        } else if (step.has(Trait.UNDOABLE)) {
            var completed = outcome.status().completed();
            if (completed.contains(name) || completed.contains(name + SagaShape.MOVED)) {
                require(outcome.hasAll(step), Kind.EFFECT_MISSING, name + " is listed as completed");
            } else {
                require(outcome.hasNone(step), Kind.EFFECT_LEFT, name + " isn't listed as completed");
            }
        }
    }

    private void checkUndone() throws Violation {
        for (var step : saga.steps()) {
            require(
                    outcome.hasNone(step) || (step.isIrreversible() && isOverruled()),
                    Kind.EFFECT_LEFT,
                    step.name() + " isn't undone");
        }
        require(history.resolved.isEmpty() || isOverruled(), Kind.WRONG_STATUS, "the operator chose to go forward");
        require(
                history.isOpposed
                        || saga.steps().stream().anyMatch(each -> !each.has(Trait.OPTIONAL) && mayHaveFailed(each)),
                Kind.WRONG_STATUS,
                "the saga had no reason to be undone");
    }

    private void checkKept(String step) throws Violation {
        int times = Collections.frequency(outcome.received(), step);
        require(
                times == 1 || (times == 0 && outcome.deadLetters().contains(step)),
                Kind.MESSAGE_LOST,
                "the message for " + step + " was handled " + times + " times, and is no dead letter");
    }

    /** Whether the saga had yet to reach a new step when a release with that step began to run, on whichever node. */
    private boolean wasAddedAhead(StepShape step) {
        return saga.change().is(Change.Kind.ADD, step)
                && history.attemptedSinceRollout.stream()
                        .anyMatch(each -> saga.step(each).number() < step.number());
    }

    private boolean isInRelease(StepShape step, boolean isSecond) {
        return !saga.change().is(isSecond ? Change.Kind.RETIRE : Change.Kind.ADD, step);
    }

    private boolean mayHaveFailed(StepShape step) {
        return history.run.needs(step) && (step.canExpire() || history.isOpposed || history.wasRefusedBy(step.name()));
    }

    /** Returns whether the operator has undone the saga despite its point of no return. */
    private boolean isOverruled() {
        return !history.resolved.isEmpty() && history.run.decision() == Decision.UNDO;
    }

    private List<StepShape> irreversibleSteps() {
        return saga.steps().stream()
                .filter(each -> each.isIrreversible() && history.run.needs(each))
                .toList();
    }

    private static void require(boolean holds, Kind kind, String message) throws Violation {
        if (!holds) {
            throw new Violation(kind, message);
        }
    }
}
