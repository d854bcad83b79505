package dev.casty.runtime.durable.effects.saga;

import dev.casty.Result;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.host.TransactionObserver.Outcome;
import dev.casty.runtime.actor.turn.Policy;
import dev.casty.runtime.durable.effects.outbox.CallPeer;
import dev.casty.runtime.durable.effects.saga.SagaMachine.CallOutcome;
import dev.casty.runtime.durable.effects.saga.SagaMachine.Next;
import dev.casty.runtime.durable.effects.saga.SagaMethods.Returned;
import dev.casty.runtime.durable.effects.saga.SagaSession.Scope;
import dev.casty.runtime.durable.effects.saga.SagaState.Effect;
import dev.casty.runtime.durable.effects.saga.SagaState.Stage;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.saga.StepRefusedException;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.SagaStep;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the attempts of a saga's steps and undo methods, and reports them and their calls to the {@link SagaMachine}. */
record SagaSteps(GeneratedContext<?> context, SagaSession session, SagaDriver<?> driver, SagaMethods methods) {
    /** Takes the place of a call's id in the note that the current step has asked for an expired result. */
    private static final String EXPIRED = "expired";

    void run(Object trigger) throws Exception {
        var machine = driver.machine();
        var step = machine.current();
        machine.requireKnownSteps(); // otherwise the attempt would succeed, and be repeated without end
        driver.beginAttempt();
        var transaction = newTransaction();
        var requests = newRequests();
        Returned returned;
        try {
            var attempt = keepingFields(attempt(step, trigger, transaction, requests));
            returned = methods.rolledBackIfThrown(settled(withoutDeliveries(attempt), transaction.outcome()));
        } catch (Exception | Error e) {
            driver.attemptFailed(transaction.outcome());
            throw e;
        }
        boolean isRefused = transaction.outcome() == null && returned.refusal() != null;
        if (isRefused && step.trustsRefusal() && !returned.isAbort()) {
            machine.refusedForGood();
        } else if (isRefused && machine.refusalOutweighsRestart()) {
            weighRefusal(returned, step);
        }
        if (returned.isThrown()) {
            driver.rolledBack();
        }
        recordRefusal(returned.refusal());
        machine.attemptEnded(returned.calls(), returned.failure());
        if (transaction.outcome() != null && !returned.isThrown()) {
            machine.committedAfterTransaction(transaction.outcome());
        }
        endIfDone(requests);
    }

    private Returned attempt(SagaStep step, Object trigger, StepTransaction transaction, StepRequests requests)
            throws Exception {
        Returned returned = null;
        try {
            session.requests = requests;
            returned = methods.attempt(scope(), step.action(), step.name(), trigger, transaction);
            return returned;
        } finally {
            requests.attemptEnded(returned != null && returned.refusal() == null);
        }
    }

    /** In version 1, a step that has sent nothing keeps what it has recorded before its {@code StepRefusedException}. */
    private Returned keepingFields(Returned returned) {
        var activation = session.activation;
        boolean keepsFields = returned.refusal() instanceof StepRefusedException refusal
                && !activation.type().isRefusal(refusal)
                && !Policy.of(activation.type()).rollsBackEveryRefusal()
                && !activation.persistence.effects().hasHeld()
                && returned.calls() == 0
                && !session.hasDelivered();
        return keepsFields ? new Returned(0, returned.refusal(), false, false) : returned;
    }

    private StepRequests newRequests() {
        return new StepRequests(session.activation, driver.state().step());
    }

    /** Reports the attempt's transaction, and decides whether the attempt can be committed with that outcome. */
    private Returned settled(Returned returned, @Nullable Outcome transaction) {
        var machine = driver.machine();
        if (transaction != null) {
            machine.transactionEnded(transaction);
        }
        if (transaction == Outcome.COMMITTED && returned.calls() == 0 && !session.hasDelivered()) {
            // A refusal keeps the fields, because the undo method may need what the transaction has returned.
            return new Returned(0, returned.refusal(), false, returned.isAbort());
        } else if (transaction != Outcome.COMMITTED && machine.mustRepeatTransaction()) {
            var cause = new IllegalStateException(
                    "it has ended without the outcome of its transaction, which an attempt may have committed");
            return new Returned(0, Objects.requireNonNullElse(returned.refusal(), cause), true, false);
        }
        return transaction == Outcome.COMMITTED && returned.refusal() != null
                ? new Returned(0, returned.refusal(), true, false)
                : returned;
    }

    /** An exception in {@code abortOn}, such as a duplicate key, may be the very trace of an earlier attempt. */
    private void weighRefusal(Returned returned, SagaStep step) {
        if (returned.isAbort()) {
            driver.machine().attemptFailed();
        } else {
            SagaHazard.HIDDEN_ATTEMPT.report(
                    session.activation,
                    "is undone because its final step " + step.name()
                            + " was refused, but an attempt before a restart may have taken effect");
        }
    }

    /** A refused step is not undone, so its deliveries must not be committed. */
    private Returned withoutDeliveries(Returned returned) {
        if (returned.refusal() == null || returned.isThrown() || !session.hasDelivered()) {
            return returned;
        }
        warn("has rolled back the step " + driver.state().step() + " with its deliveries, because it called ctx.refuse."
                + " To announce a refusal, deliver the message from an undo method");
        return new Returned(returned.calls(), returned.refusal(), true, false);
    }

    private void warn(String text) {
        var activation = session.activation;
        activation.system.events().warn(activation.type().actorClass(), activation.path + " " + text);
    }

    void undo(Object trigger) throws Exception {
        var machine = driver.machine();
        if (!driver.plan.hasUndo(driver.state().step())) {
            driver.perform(machine.undoIsMissing(), false);
            return;
        }
        var step = machine.current();
        var scope = scope();
        var guard = Objects.requireNonNull(session.guard, "guard");
        try {
            var returned = methods.attempt(
                    scope, Objects.requireNonNull(step.undo(), "undo"), step.name(), trigger, newTransaction());
            if (returned.refusal() != null) {
                throw new IllegalStateException(
                        "the undo method of " + step.name() + " must not refuse", returned.refusal());
            }
            machine.attemptEnded(returned.calls(), "");
        } catch (Exception e) {
            if (guard.obstacle().isEmpty()) {
                throw e;
            }
            session.activation.turn.rollBack(e);
            driver.perform(machine.inDoubt(guard.obstacle()), false);
            return;
        }
        endIfDone(newRequests());
    }

    private StepTransaction newTransaction() {
        return new StepTransaction(
                session.activation, driver, methods.idOf(driver.state().step()));
    }

    private Scope scope() {
        var work = driver.state().work();
        var step = driver.machine().current();
        session.guard =
                work.isUndo() ? new UndoGuard(session.activation, session.deadLetters, step, work.effect()) : null;
        session.reliesOnStep =
                step.undo() == null ? driver.machine().isAtFinalStep() : step.undoReach() != SagaStep.Reach.NONE;
        return work.isUndo() ? Scope.UNDO : Scope.STEP;
    }

    /**
     * Runs the {@code @OnResult} method for a result. Its refusal fails the step but is not rolled back, because the undo
     * method may need what it has recorded.
     */
    void answered(CallResult message) throws Exception {
        boolean isOutside = session.notes.isOutsideCall(message.id());
        if (isOutside || driver.state().stage() != Stage.CALLING) {
            answeredOutside(message);
            return;
        }
        var machine = driver.machine();
        var returned = methods.call(scope(), message, () -> methods.handleResult(message));
        var outcome = outcomeOf(message);
        boolean isRefused = outcome == CallOutcome.REFUSED || outcome == CallOutcome.WITHDRAWN;
        var call = Objects.requireNonNull(session.activation.parts.calls().get(message.id()), "call");
        var requests = newRequests();
        if (isRefused && mayBlock()) {
            session.notes.addRefusedCall(call);
        } else if (isRefused && driver.state().work().calls() + returned.calls() > 1) {
            requests.callWasRefused(
                    CallPeer.refAt(call.receiver(), session.activation).path());
        }
        if (OutcomeCodec.isExpiredResult(message.call(), call.reply().reason())) {
            resultHasExpired();
        }
        recordRefusal(returned.refusal() != null ? returned.refusal() : message.refusal());
        var failure = returned.refusal() != null ? returned.failure() : failureOf(message, outcome);
        session.notes.clearDoubt(message.id());
        machine.answered(outcome, failure, returned.calls());
        endIfDone(requests);
    }

    private void resultHasExpired() {
        if (session.waitsInDoubt()) {
            session.notes.doubt(EXPIRED);
        } else {
            SagaHazard.EXPIRED_RESULT.report(
                    session.activation,
                    "has taken the missing result of another saga for a refusal, although that may have completed");
        }
    }

    /** Handles the result of a call that belongs to no step. It counts if the start or an awaited message has led to it. */
    private void answeredOutside(CallResult message) throws Exception {
        boolean isOutside = session.notes.isOutsideCall(message.id());
        boolean isDecisive = session.notes.removeOutsideCall(message.id());
        boolean isAwaited = isDecisive && session.waitsInDoubt();
        var refusal = isAwaited
                ? methods.call(Scope.OUTSIDE, message, () -> methods.handleResult(message))
                        .refusal()
                : null;
        if (!isAwaited) {
            methods.handleResult(message);
        }
        var outcome = outcomeOf(message);
        if (isOutside && (outcome == CallOutcome.DONE || outcome == CallOutcome.UNKNOWN)) {
            session.notes.setOutsideEffect();
            driver.reportOutsideEffect();
        }
        var failure = refusal != null
                ? SagaMethods.refusedFor(refusal.getMessage())
                : isDecisive ? failureOf(message, outcome) : "";
        var state = driver.state();
        boolean isStarting = isAwaited
                && state.stage() == Stage.DECIDING
                && state.completed().isEmpty();
        if (!failure.isEmpty() && (isStarting || state.stage() == Stage.CALLING)) {
            recordRefusal(refusal != null ? refusal : message.refusal());
        }
        if (!failure.isEmpty() && !isAwaited) {
            SagaHazard.OUTSIDE_OF_STEPS.report(
                    session.activation,
                    "had gone on to its next step when a call of its @Start or @Await method failed");
        }
        if (isStarting) {
            driver.perform(failure.isEmpty() ? Next.DECIDE : driver.machine().startFailed(failure), false);
        } else if (state.stage() == Stage.CALLING) {
            if (!failure.isEmpty()) {
                driver.machine().outsideCallFailed(failure);
            }
            endIfDone(newRequests());
        }
    }

    private boolean mayBlock() {
        var state = driver.state();
        return state.work().isUndo() || state.isPastPoint() || driver.machine().isAtFinalStep();
    }

    private static CallOutcome outcomeOf(CallResult message) {
        return switch (message.result()) {
            case Result.Done<?> done -> CallOutcome.DONE;
            case Result.Refused<?> refused -> message.isWithdrawn() ? CallOutcome.WITHDRAWN : CallOutcome.REFUSED;
            case Result.Unknown<?> unknown -> CallOutcome.UNKNOWN;
        };
    }

    private String failureOf(CallResult message, CallOutcome outcome) {
        var stored = Objects.requireNonNull(session.activation.parts.calls().get(message.id()), "call")
                .reply();
        return switch (outcome) {
            case DONE -> "";
            case REFUSED -> SagaMethods.refusedFor(stored.reason());
            case WITHDRAWN -> "has a call that was withdrawn";
            case UNKNOWN ->
                stored.state() == StoredReply.State.REFUSED
                        ? SagaMethods.refusedFor(stored.reason())
                        : "has a call with an unknown result";
        };
    }

    /** Only the first failure of a saga that nothing else is undoing explains its result. */
    private void recordRefusal(@Nullable Throwable refusal) {
        if (refusal != null
                && !driver.machine().hasFailed()
                && driver.state().reason().isEmpty()) {
            driver.results.refusedWith(refusal);
        }
    }

    /** Later steps and undo methods may need the results of calls that were made outside of steps, so those are awaited too. */
    private void endIfDone(StepRequests requests) throws Exception {
        var machine = driver.machine();
        boolean isDone = context.openCalls() == 0;
        var doubt = isDone && machine.hasFailed() ? doubtAbout(requests) : "";
        driver.perform(!doubt.isEmpty() ? machine.inDoubt(doubt) : isDone ? machine.callsEnded() : Next.NOTHING, false);
        if (!isDone && (machine.hasFailed() || machine.state().work().isUndo())) {
            driver.reportIfStillCalling();
        }
    }

    /** Returns why a failed step needs an operator, or an empty string. One that has changed an actor twice may have undone itself. */
    private String doubtAbout(StepRequests requests) {
        if (session.notes.isDoubted(EXPIRED)) {
            session.notes.clearDoubt(EXPIRED);
            return "that saga may have completed";
        } else if (driver.state().work().effect() != Effect.NONE) {
            return "";
        }
        for (var each : requests.changes(session.waitsInDoubt()).entrySet()) {
            var change = (each.getValue() == StepRequests.UNKNOWN ? "may have" : "has") + " changed " + each.getKey();
            if (session.waitsInDoubt() && each.getValue() <= 1) {
                return change;
            }
            SagaHazard.KEPT_CHANGE.report(
                    session.activation,
                    "doesn't undo its refused step " + driver.state().step() + ", which " + change);
        }
        return "";
    }
}
