package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.host.TransactionObserver.Outcome;
import dev.casty.runtime.durable.effects.saga.SagaMachine.Next;
import dev.casty.runtime.durable.effects.saga.SagaMethods.Returned;
import dev.casty.runtime.durable.effects.saga.SagaSession.Scope;
import dev.casty.runtime.durable.effects.saga.SagaState.Effect;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.SagaStep;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the attempts of a saga's steps and undo methods, and reports them to the {@link SagaMachine}. */
record SagaSteps(GeneratedContext<?> context, SagaSession session, SagaDriver<?> driver, SagaMethods methods) {

    void run(Object trigger) throws Exception {
        var machine = driver.machine();
        var step = machine.current();
        machine.requireKnownSteps(); // otherwise the attempt would succeed, and be repeated without end
        driver.beginAttempt();
        var transaction = newTransaction();
        var requests = newRequests();
        Returned returned;
        try {
            var attempt = attempt(step, trigger, transaction, requests);
            returned = methods.rolledBackIfRefused(settled(attempt, transaction.outcome()));
        } catch (Exception | Error e) {
            driver.attemptFailed(transaction.outcome());
            throw e;
        }
        boolean isTrusted = transaction.outcome() == null
                && returned.refusal() != null
                && step.trustsRefusal()
                && !returned.isAbort();
        if (returned.rollsBack()) {
            driver.rolledBack();
        }
        recordRefusal(returned.refusal());
        notePlainSends();
        machine.attemptEnded(returned.calls(), returned.failure(), isTrusted);
        if (transaction.outcome() != null && !returned.rollsBack()) {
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

    /** Such a message is sent after the commit, at most once, and its outcome goes nowhere. */
    void notePlainSends() {
        if (session.activation.persistence.effects().reachDurableActor()) {
            session.notes.setStepWithPlainSend(driver.state().step());
        }
    }

    StepRequests newRequests() {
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
            notePlainSends();
            machine.attemptEnded(returned.calls(), "", false);
        } catch (Exception e) {
            if (guard.obstacle().isEmpty()) {
                throw e;
            }
            session.activation.undoHandler(e);
            driver.perform(machine.inDoubt(guard.obstacle()), false);
            return;
        }
        endIfDone(newRequests());
    }

    private StepTransaction newTransaction() {
        return new StepTransaction(
                session.activation, driver, methods.idOf(driver.state().step()));
    }

    /** Prepares the session for a method of the current step, or of its undo. */
    Scope scope() {
        var work = driver.state().work();
        var step = driver.machine().current();
        session.guard = work.isUndo() ? new UndoGuard(session, driver) : null;
        session.undoesCommittedStep = work.effect() == Effect.COMMITTED;
        session.reliesOnStep = step.undo() != null || driver.machine().isAtFinalStep();
        return work.isUndo() ? Scope.UNDO : Scope.STEP;
    }

    /** Only the first failure of a saga that nothing else is undoing explains its result. */
    void recordRefusal(@Nullable Throwable refusal) {
        if (refusal != null
                && !driver.machine().hasFailed()
                && driver.state().reason().isEmpty()) {
            driver.results.refusedWith(refusal);
        }
    }

    /** Later steps and undo methods may need the results of calls that were made outside of steps, so those are awaited too. */
    void endIfDone(StepRequests requests) throws Exception {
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
        if (session.notes.hasExpiredResult()) {
            session.notes.setExpiredResult(false);
            return "that saga may have completed";
        } else if (driver.state().work().effect() != Effect.NONE) {
            return "";
        }
        for (var each : requests.changes().entrySet()) {
            var change = (each.getValue() == StepRequests.UNKNOWN ? "may have" : "has") + " changed " + each.getKey();
            if (each.getValue() <= 1) {
                return change;
            }
            reportKept(change);
        }
        if (!driver.machine().current().trustsRefusal()) {
            requests.relays().forEach(driver.reports::receiverHasAsked);
        }
        requests.receiverOfOrder().ifPresent(each -> reportKept("has had " + each + " use its service"));
        if (driver.state().work().calls() > 0 && driver.machine().current().hasUndeclaredRequest()) {
            driver.reports.undeclaredRequest(driver.state().step());
        }
        return "";
    }

    private void reportKept(String work) {
        SagaHazard.KEPT_CHANGE.report(
                session.activation,
                "doesn't undo its refused step " + driver.state().step() + ", which " + work);
    }
}
