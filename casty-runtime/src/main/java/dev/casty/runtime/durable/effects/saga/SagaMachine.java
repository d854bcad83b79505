package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.host.TransactionObserver.Outcome;
import dev.casty.runtime.durable.effects.saga.SagaState.Completed;
import dev.casty.runtime.durable.effects.saga.SagaState.Effect;
import dev.casty.runtime.durable.effects.saga.SagaState.Replacements;
import dev.casty.runtime.durable.effects.saga.SagaState.Stage;
import dev.casty.runtime.durable.effects.saga.SagaState.Work;
import dev.casty.runtime.durable.effects.verdict.Evidence;
import dev.casty.runtime.durable.effects.verdict.Verdict;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.spi.SagaStep;
import dev.casty.spi.SagaStep.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes every decision of a saga, by the tables in {@code docs/decisions/sagas.md}. Each event changes the state and
 * returns the work that follows. The class runs no user code, and has neither a clock nor storage.
 */
final class SagaMachine {
    static final String CANCELED = "canceled: ";

    private static final String TIMED_OUT = "timed out";

    /** The work that follows an event. */
    enum Next {
        NOTHING,
        /** Unless the saga {@link #staysHeld}, evaluate the condition of the current step, and report it with {@link #decided}. */
        DECIDE,
        /** Start the current step or its undo method. */
        BEGIN,
        /** Withdraw the open calls of the current step. */
        WITHDRAW,
        /** Make the refused calls of the current step again. */
        REPEAT_CALLS,
        /** Report that the saga needs an operator. */
        BLOCK,
        END
    }

    private final SagaPlan plan;
    private final List<Completed> completed;
    private Phase phase;
    private String step;
    private Stage stage;
    private Work work;
    private String reason;
    private String point;
    private Replacements replacements;
    private @Nullable String heldAfter;

    SagaMachine(SagaPlan plan, SagaState state) {
        this.plan = plan;
        completed = new ArrayList<>(state.completed());
        phase = state.phase();
        step = state.step();
        stage = state.stage();
        work = state.work();
        reason = state.reason();
        point = state.point();
        replacements = state.replacements();
        heldAfter = state.heldAfter();
    }

    SagaState state() {
        return new SagaState(phase, step, stage, work, reason, List.copyOf(completed), point, replacements, heldAfter);
    }

    SagaStep current() {
        return plan.step(step);
    }

    /** Whether the saga can't be undone once the current step has taken effect. */
    boolean isAtFinalStep() {
        return phase == Phase.RUNNING && !step.isEmpty() && current().isPointOfNoReturn();
    }

    // ---- choosing the next step

    Next start() {
        return decideFrom(0);
    }

    private Next decideFrom(int index) {
        if (!reason.isEmpty()) {
            return undoNext();
        }
        requireKnownSteps();
        moveTo(Phase.RUNNING, plan.nameAt(index), Stage.DECIDING, Work.NONE, Next.DECIDE);
        var passed = index == 0 ? "" : plan.nameAt(index - 1);
        if (plan.lacksStepAfter().test(passed)) {
            heldAfter = passed;
        } else if (!step.isEmpty() && !plan.applies(current(), state())) {
            return decided(false);
        }
        return Next.DECIDE;
    }

    /** Returns whether the saga must wait for another release. If that is over, it moves to this release's next step. */
    boolean staysHeld() {
        if (heldAfter != null && !plan.lacksStepAfter().test(heldAfter)) {
            if (knows(heldAfter)) {
                decideFrom(position());
            } else {
                heldAfter = null;
            }
        }
        return heldAfter != null;
    }

    /** Returns the index of the first step that the saga has not passed. */
    int position() {
        if (heldAfter == null || !knows(heldAfter)) {
            return plan.indexOf(step);
        }
        return heldAfter.isEmpty() ? 0 : plan.indexOf(heldAfter) + 1;
    }

    private boolean knows(String passed) {
        return passed.isEmpty() || plan.find(passed).isPresent();
    }

    /** Throws unless the saga can go forward. After a rollback, a step that the release lacks may be half of a pair. */
    void requireKnownSteps() {
        replacements.promised().forEach(plan::indexOf);
        completed.stream().filter(Completed::owesUndo).forEach(each -> plan.indexOf(each.step()));
    }

    /** The condition of the current step has been evaluated, or the saga's result if no step is left. */
    Next decided(boolean holds) {
        if (step.isEmpty()) {
            return moveTo(Phase.COMPLETED, "", Stage.ENDED, Work.NONE, Next.END);
        }
        boolean runs = holds && plan.applies(current(), state());
        replacements = plan.after(current(), state());
        return runs ? begin() : proceed();
    }

    private Next begin() {
        stage = current().kind() == Kind.STEP ? Stage.ATTEMPTING : Stage.WAITING;
        return Next.BEGIN;
    }

    private Next proceed() {
        return decideFrom(plan.indexOf(step) + 1);
    }

    private Next moveTo(Phase nextPhase, String nextStep, Stage nextStage, Work nextWork, Next next) {
        phase = nextPhase;
        step = nextStep;
        stage = nextStage;
        work = nextWork;
        heldAfter = null;
        return next;
    }

    // ---- attempts and calls

    /** Returns the state that must be durable before an attempt of the current step begins. */
    SagaState beforeAttempt() {
        boolean changes = stage == Stage.ATTEMPTING && work.effect() == Effect.NONE;
        return changes ? state().with(work.with(Effect.UNCERTAIN)) : state();
    }

    /** Returns the state that must be durable before the current step runs a transaction. */
    SagaState beforeTransaction() {
        boolean changes = work.effect() == Effect.NONE || work.effect() == Effect.UNCERTAIN;
        return changes ? state().with(work.with(Effect.TRANSACTION_IN_DOUBT)) : state();
    }

    /** An attempt has thrown an exception, and will be repeated. */
    void attemptFailed() {
        if (!work.isUndo() && !work.effect().isOfTransaction()) {
            work = work.with(Effect.UNCERTAIN).withFailedAttempt();
        }
    }

    /** Like {@link #attemptFailed()}, with the outcome of the attempt's transaction if it has started one. */
    void attemptFailed(@Nullable Outcome transaction) {
        if (transaction == null) {
            attemptFailed();
        } else if (transaction == Outcome.ABORTED) {
            // A request to a service may have succeeded, and its undo method needs a committed transaction.
            transactionEnded(current().hasRequest() ? Outcome.IN_DOUBT : Outcome.ABORTED);
        } else {
            transactionEnded(transaction);
        }
    }

    /** A step that runs a transaction has had an effect if and only if that is committed. */
    void transactionEnded(Outcome outcome) {
        if (outcome == Outcome.COMMITTED || work.effect() == Effect.TRANSACTION_COMMITTED) {
            work = work.with(Effect.TRANSACTION_COMMITTED);
        } else if (outcome == Outcome.REFUSED || (outcome == Outcome.ABORTED && work.effect() == Effect.NONE)) {
            work = work.with(Effect.NONE);
        } else {
            work = work.with(Effect.TRANSACTION_IN_DOUBT);
        }
    }

    /**
     * An attempt has returned, or has thrown a refusal. Call {@link #callsEnded} next.
     *
     * @param failure empty unless it has refused
     * @param isTrusted whether a refusal proves that the earlier attempts have had no effect either
     */
    void attemptEnded(int calls, String failure, boolean isTrusted) {
        if (failure.isEmpty() && calls == 0) {
            work = work.with(Effect.of(Verdict.of(Evidence.HANDLED)));
        } else if (work.effect() == Effect.NONE || work.effect() == Effect.UNCERTAIN) {
            work = work.with(Effect.of(Verdict.of(failure.isEmpty() ? besideCalls() : afterRefusal(isTrusted))));
        }
        work = work.withCalls(calls, false).failed(failure);
        stage = Stage.CALLING;
    }

    /** Returns the evidence about the step's own work, which is all there is if none of its calls is done. */
    private Evidence besideCalls() {
        return Evidence.rejected(true, mindsExternalWork());
    }

    private Evidence afterRefusal(boolean isTrusted) {
        return Evidence.rejected(work.effect() == Effect.UNCERTAIN, !isTrusted);
    }

    /** Follows {@link #attemptEnded} if the attempt has run a transaction, and its changes are kept. */
    void committedAfterTransaction(Outcome outcome) {
        if (outcome == Outcome.COMMITTED && work.calls() == 0) {
            work = work.with(Effect.COMMITTED);
        } else if (outcome != Outcome.COMMITTED && work.failure().isEmpty()) {
            work = work.with(Effect.COMMITTED_WITHOUT_TRANSACTION);
        }
    }

    /** Undoing a transaction that was never committed would create money, and skipping the undo of one that was would lose it. */
    private boolean isTransactionInDoubt() {
        return !work.isUndo() && work.effect() == Effect.TRANSACTION_IN_DOUBT;
    }

    /** After a commit, the undo method may need the fields that the step sets from the transaction's result. */
    boolean mustRepeatTransaction() {
        return isTransactionInDoubt() || work.effect() == Effect.TRANSACTION_COMMITTED;
    }

    /** Whether a step's external work outlasts the refusal of its calls, and its undo method or an operator has to reverse it. */
    private boolean mindsExternalWork() {
        return current().hasRequest()
                && (current().isPointOfNoReturn() || current().undo() != null);
    }

    /**
     * A call of the current step has its result. Call {@link #callsEnded} if it was the last.
     *
     * @param failure empty if it is done, and its {@code @OnResult} method has accepted that
     * @param moreCalls the number of calls that this method has made
     */
    void answered(Verdict call, String failure, int moreCalls) {
        if (call != Verdict.NOTHING && work.effect() != Effect.COMMITTED_WITHOUT_TRANSACTION) {
            work = work.with(Effect.COMMITTED);
        }
        boolean isRejected = call == Verdict.DONE && !failure.isEmpty();
        work = work.withCalls(moreCalls, call == Verdict.UNKNOWN || isRejected);
        if (!failure.isEmpty()) {
            work = work.failed(work.givenUp().isEmpty() ? failure : work.givenUp());
        }
    }

    /** A call of the start or of an awaited message was not done. That fails the current step, but is not its effect. */
    void outsideCallFailed(String failure) {
        work = work.isUndo() ? work : work.withCalls(0, true).failed(failure);
    }

    /** A call of the start was not done, and no step has begun. */
    Next startFailed(String failure) {
        fail("the start " + failure);
        return undoNext();
    }

    /** The current step or its undo method has failed in a way that makes either direction a guess. */
    Next inDoubt(String doubt) {
        var effect = work.effect() == Effect.NONE ? Effect.UNCERTAIN : work.effect();
        var failure = work.failure().isEmpty() ? doubt : work.failure() + ", and " + doubt;
        boolean mayHaveEffect = work.isUndo() || work.hasUnknownCall();
        work = new Work(
                work.isUndo(), effect, work.hasFailedAttempt(), work.calls(), mayHaveEffect, failure, work.givenUp());
        return block();
    }

    boolean hasFailed() {
        return !work.failure().isEmpty() || !work.givenUp().isEmpty();
    }

    /** None of the current step's calls is open. */
    Next callsEnded() {
        if (work.isUndo()) {
            return work.failure().isEmpty() ? undone() : block();
        }
        boolean isLate = !work.givenUp().isEmpty() && work.calls() > 0 && canTakeBackCurrent();
        return work.failure().isEmpty() && !isLate ? succeeded() : failed(work.givenUp());
    }

    /** Whether a step that has succeeded can still give way to a timeout or a cancellation. */
    private boolean canTakeBackCurrent() {
        boolean isLast = plan.indexOf(step) == plan.steps().size() - 1;
        return point.isEmpty()
                && !isAtFinalStep()
                && (current().undo() != null || current().isOptional() || !isLast);
    }

    // ---- waits, timeouts and cancellations

    /**
     * The method of the current {@code @Await} step has taken its message.
     *
     * @param failure empty unless it has refused the saga
     */
    Next received(String failure) {
        work = Work.NONE;
        if (failure.isEmpty()) {
            return succeeded();
        } else if (point.isEmpty()) {
            fail(step + " " + failure);
            return undoNext();
        }
        work = work.failed(failure);
        return block();
    }

    /** Like {@link #received}, for a method whose calls decide whether the step succeeds. */
    Next receivedWithCalls() {
        return moveTo(phase, step, Stage.CALLING, Work.NONE, Next.NOTHING);
    }

    Next timedOut() {
        if (phase != Phase.RUNNING || work.isUndo()) {
            return Next.NOTHING;
        }
        return switch (stage) {
            case WAITING -> current().kind() == Kind.SLEEP ? succeeded() : failed(TIMED_OUT);
            case ATTEMPTING -> needsAnotherAttempt() || mustRepeatTransaction() ? Next.NOTHING : failed(TIMED_OUT);
            case CALLING -> giveUpCalls(TIMED_OUT);
            case DECIDING, BLOCKED, ENDED -> Next.NOTHING;
        };
    }

    /** If only a restart casts doubt on a final step that uses actors, an attempt settles that without an operator. */
    private boolean needsAnotherAttempt() {
        return work.effect() == Effect.UNCERTAIN
                && !work.hasFailedAttempt()
                && isAtFinalStep()
                && current().reachesActors();
    }

    /** Withdrawing some of several calls could leave a step half done, which only an undo method repairs. */
    private Next giveUpCalls(String why) {
        boolean mustFinish = !current().isOptional() && (isAtFinalStep() || !point.isEmpty());
        if (!work.givenUp().isEmpty()
                || (mustFinish && (work.calls() == Work.SEVERAL || work.effect() != Effect.NONE))) {
            return Next.NOTHING;
        }
        work = work.givenUp(why);
        return Next.WITHDRAW;
    }

    /** Returns why the saga refuses {@code Cancel} and {@code Abort}. */
    Optional<String> whyNotCancelable(boolean givesUpStep) {
        if (phase == Phase.COMPLETED) {
            return Optional.of("is already completed");
        } else if (phase != Phase.RUNNING) {
            return Optional.empty();
        } else if (heldAfter != null && step.isEmpty()) {
            return Optional.of("can't be canceled, because it has run the last step of an earlier release");
        } else if (!point.isEmpty()) {
            return Optional.of(
                    "can no longer be canceled, because its completed step " + point + " has no undo method");
        }
        boolean isUnderway = stage == Stage.CALLING || work.effect() != Effect.NONE;
        boolean isAtPoint = !givesUpStep && isUnderway && isAtFinalStep();
        return isAtPoint || (stage == Stage.BLOCKED && !work.isUndo())
                ? Optional.of("can't be canceled, because its step " + step + " may have taken effect")
                : Optional.empty();
    }

    Next cancel(String why, boolean givesUpStep) {
        if (phase != Phase.RUNNING) {
            return Next.NOTHING;
        }
        fail(CANCELED + why);
        if (work.isUndo()) {
            return Next.NOTHING;
        } else if (stage == Stage.CALLING) {
            return givesUpStep ? giveUpCalls("was given up") : Next.NOTHING;
        }
        boolean canGiveUp = givesUpStep && !isAtFinalStep() && !mustRepeatTransaction();
        return work.effect() == Effect.NONE || canGiveUp ? undoWithCurrent() : Next.NOTHING;
    }

    // ---- the end of a step

    private Next succeeded() {
        if (point.isEmpty() && isAtFinalStep()) {
            point = step;
        }
        if (!canTakeBackCurrent()) {
            reason = ""; // a cancellation came too late
        }
        var effect = work.effect() == Effect.COMMITTED_WITHOUT_TRANSACTION ? work.effect() : Effect.COMMITTED;
        completed.add(new Completed(step, effect, current().undo() != null));
        return proceed();
    }

    private Next failed(String failure) {
        work = work.failed(failure);
        boolean hasEffect = work.effect() != Effect.NONE;
        if (isTransactionInDoubt() || (work.effect() == Effect.TRANSACTION_COMMITTED && work.calls() == 0)) {
            return block();
        } else if (current().isOptional()) {
            return hasEffect && current().undo() != null
                    ? moveTo(phase, step, Stage.ATTEMPTING, Work.of(true, work.effect()), Next.BEGIN)
                    : proceed();
        } else if (!point.isEmpty() || (hasEffect && isAtFinalStep())) {
            return block();
        }
        fail(step + " " + work.failure());
        return undoWithCurrent();
    }

    private void fail(String why) {
        reason = reason.isEmpty() ? why : reason;
    }

    private Next block() {
        stage = Stage.BLOCKED;
        return Next.BLOCK;
    }

    // ---- undoing

    private Next undoWithCurrent() {
        if (work.effect() != Effect.NONE) {
            completed.add(new Completed(step, work.effect(), current().undo() != null));
        }
        return undoNext();
    }

    private Next undoNext() {
        while (!completed.isEmpty() && !plan.needsUndo(completed.getLast())) {
            completed.removeLast();
        }
        if (completed.isEmpty()) {
            return moveTo(Phase.UNDONE, "", Stage.ENDED, Work.NONE, Next.END);
        }
        var last = completed.getLast();
        moveTo(Phase.UNDOING, last.step(), Stage.ATTEMPTING, Work.of(true, last.effect()), Next.BEGIN);
        return plan.hasUndo(step) ? Next.BEGIN : undoIsMissing();
    }

    /** The running release has no method for the undo that is due. */
    Next undoIsMissing() {
        work = work.failed("needs an undo method, which this release doesn't have");
        return block();
    }

    private Next undone() {
        if (phase == Phase.RUNNING) {
            return proceed();
        }
        completed.removeLast();
        return undoNext();
    }

    // ---- an operator's decisions

    /** Returns why the saga refuses a decision. */
    Optional<String> whyNotResolvable(Resolve decision, boolean hasRefusedCalls) {
        var action = decision.action();
        if (stage == Stage.ENDED || !step.equals(decision.step())) {
            return Optional.of("is not at the step " + decision.step());
        } else if (heldAfter != null && action == Resolve.Action.SKIP) {
            return Optional.of("waits for a release that has an earlier step. Finish the rollout, or roll it back");
        } else if (stage == Stage.CALLING) {
            return Optional.of(
                    "waits for the results of calls. Drop those that must not be retried, which withdraws them");
        } else if (action == Resolve.Action.UNDO && work.isUndo()) {
            return Optional.of("is already undoing the step " + step + ", which can only be retried or skipped");
        } else if (action == Resolve.Action.RETRY && work.calls() > 0 && (work.hasUnknownCall() || !hasRefusedCalls)) {
            return Optional.of("can't repeat the step " + step + " safely, because its calls may have taken effect."
                    + " Check their receivers, complete the work by hand, and skip the step");
        }
        return Optional.empty();
    }

    Next retry() {
        if (stage == Stage.DECIDING) {
            return Next.DECIDE;
        }
        work = work.retried();
        if (work.calls() > 0) {
            stage = Stage.CALLING;
            return Next.REPEAT_CALLS;
        } else if (work.isUndo()) {
            stage = Stage.ATTEMPTING;
            return plan.hasUndo(step) ? Next.BEGIN : undoIsMissing();
        }
        return begin();
    }

    Next skip() {
        if (stage == Stage.DECIDING) {
            return decided(false);
        }
        return work.isUndo() ? undone() : succeeded();
    }

    Next undoAnyway() {
        point = "";
        fail(work.failure().isEmpty() ? CANCELED + "by an operator" : step + " " + work.failure());
        return undoWithCurrent();
    }
}
