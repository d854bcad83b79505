package dev.casty.runtime.durable.effects.saga;

import dev.casty.Result;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.host.TransactionObserver.Outcome;
import dev.casty.runtime.durable.effects.saga.SagaMachine.CallOutcome;
import dev.casty.runtime.durable.effects.saga.SagaMachine.Next;
import dev.casty.runtime.durable.effects.saga.SagaMethods.Returned;
import dev.casty.runtime.durable.effects.saga.SagaSession.Scope;
import dev.casty.runtime.durable.effects.saga.SagaState.Effect;
import dev.casty.runtime.durable.effects.saga.SagaState.Stage;
import dev.casty.runtime.durable.parts.StoredReply;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.SagaStep;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the attempts of a saga's steps and undo methods, and reports them and their calls to the {@link SagaMachine}. */
record SagaSteps(GeneratedContext<?> context, SagaSession session, SagaDriver<?> driver, SagaMethods methods) {
    void run(Object trigger) throws Exception {
        var machine = driver.machine();
        var step = machine.current();
        machine.requireKnownSteps(); // otherwise the attempt would succeed, and be repeated without end
        driver.beginAttempt();
        var transaction = newTransaction();
        Returned returned;
        try {
            var attempt = methods.attempt(scope(), step.action(), step.name(), trigger, transaction);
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
        endIfDone();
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
            warn("is undone because its final step " + step.name() + " was refused, but an attempt before a restart"
                    + " may have taken effect. Check that, and declare the step with pointOfNoReturn = true to have"
                    + " such a saga wait for an operator");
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
        var returned = methods.attempt(
                scope(), Objects.requireNonNull(step.undo(), "undo"), step.name(), trigger, newTransaction());
        if (returned.refusal() != null) {
            throw new IllegalStateException(
                    "the undo method of " + step.name() + " must not refuse", returned.refusal());
        }
        machine.attemptEnded(returned.calls(), "");
        endIfDone();
    }

    private StepTransaction newTransaction() {
        return new StepTransaction(
                session.activation, driver, methods.idOf(driver.state().step()));
    }

    private Scope scope() {
        var work = driver.state().work();
        var step = driver.machine().current();
        session.uncommitted = work.effect() == Effect.UNCERTAIN || work.effect().isOfTransaction() ? step : null;
        session.lacksTransaction =
                work.effect() == Effect.TRANSACTION_IN_DOUBT || work.effect() == Effect.COMMITTED_WITHOUT_TRANSACTION;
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
            methods.handleResult(message);
            boolean isDecisive = session.notes.removeOutsideCall(message.id());
            if (driver.state().stage() == Stage.CALLING) {
                var outcome = outcomeOf(message);
                if (isDecisive && outcome != CallOutcome.DONE) {
                    recordRefusal(message.refusal());
                    driver.machine().outsideCallFailed(failureOf(message, outcome));
                }
                endIfDone();
            }
            return;
        }
        var machine = driver.machine();
        var returned = methods.call(scope(), message, () -> methods.handleResult(message));
        var outcome = outcomeOf(message);
        boolean isRefused = outcome == CallOutcome.REFUSED || outcome == CallOutcome.WITHDRAWN;
        if (isRefused && mayBlock()) {
            session.notes.addRefusedCall(
                    Objects.requireNonNull(session.activation.parts.calls().get(message.id())));
        }
        recordRefusal(returned.refusal() != null ? returned.refusal() : message.refusal());
        var failure = returned.refusal() != null ? returned.failure() : failureOf(message, outcome);
        session.notes.clearDoubt(message.id());
        machine.answered(outcome, failure, returned.calls());
        endIfDone();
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
    private void endIfDone() throws Exception {
        var machine = driver.machine();
        boolean isDone = context.openCalls() == 0;
        driver.perform(isDone ? machine.callsEnded() : Next.NOTHING, false);
        if (!isDone && (machine.hasFailed() || machine.state().work().isUndo())) {
            driver.reportIfStillCalling();
        }
    }
}
