package dev.casty.runtime.durable.effects.saga;

import dev.casty.ReplyTo;
import dev.casty.RequestConflictException;
import dev.casty.Result;
import dev.casty.runtime.actor.failure.Refusals;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.turn.Way;
import dev.casty.runtime.durable.effects.saga.SagaMachine.Next;
import dev.casty.runtime.durable.effects.saga.SagaState.Stage;
import dev.casty.runtime.durable.effects.verdict.Verdict;
import dev.casty.runtime.durable.parts.AskNotes;
import dev.casty.runtime.durable.parts.Fingerprint;
import dev.casty.saga.Abort;
import dev.casty.saga.Cancel;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.spi.ActorCell;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaProgress;
import dev.casty.spi.SagaRun;
import dev.casty.spi.SagaStep;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Handles one message of a saga, by turning it into an event of the {@link SagaMachine}. */
public final class SagaInterpreter<R extends @Nullable Object> implements SagaRun<R> {

    private final SagaActor<R> saga;
    private final GeneratedContext<?> context;
    private final ActorCell cell;
    private final SagaSession session;
    private final SagaDriver<R> driver;
    private final SagaMethods methods;
    private final SagaSteps steps;
    private final SagaInbox inbox;

    public SagaInterpreter(
            SagaActor<R> saga, GeneratedContext<?> context, ActorCell cell, Refusals refusals, SagaSession session) {
        this.saga = saga;
        this.context = context;
        this.cell = cell;
        this.session = session;
        driver = new SagaDriver<>(saga, context, cell, session);
        methods = new SagaMethods(saga, context, session, refusals);
        steps = new SagaSteps(context, session, driver, methods);
        inbox = new SagaInbox(
                session,
                driver,
                methods,
                session.activation.turn.actor().input().way());
    }

    private boolean isStarted() {
        return saga.sagaProgress() != null;
    }

    // ---- messages from outside

    @Override
    public @Nullable SagaStatus start(Object message, SagaStep.Action action) throws Exception {
        var activation = session.activation;
        var type = activation.type();
        int number = type.messages().indexOf(message.getClass());
        boolean isConverted =
                ObservedMessage.isConverted(activation.turn.actor().input().observed());
        var print = Fingerprint.of(message, type.codecs(), number, isConverted, activation.persistence.state()::encode);
        if (isStarted()) {
            var origin = driver.progress().origin();
            if (!print.differsFrom(new Fingerprint("", origin.signature(), origin.hash()))) {
                return driver.status();
            }
            var text = methods.name() + " has already been started with a different message";
            inbox.refuseOrKeep(message, new IllegalStateException(text, new RequestConflictException(text)));
            return null;
        }
        var refusal = methods.receive(action, "", message).refusal();
        if (refusal != null) {
            inbox.refuseOrKeep(message, refusal);
            return null;
        }
        saga.sagaProgress(new SagaProgress(
                new SagaStatus(Phase.RUNNING, "", List.of(), "", context.clock().instant()),
                null,
                Map.of(),
                new SagaProgress.Origin(
                        print.fingerprint().signature(), print.fingerprint().content(), cell.traceHeaders())));
        inbox.started();
        if (saga.sagaUsesStepIds()) {
            session.notes.setRun(session.notes.run() + 1, activation.wallMillis());
        }
        driver.start();
        return driver.status();
    }

    @Override
    public @Nullable SagaStatus offer(String step, Object message) throws Exception {
        if (!isStarted()) {
            inbox.holdUntilStart(message);
            return null;
        }
        return inbox.offer(step, message) ? driver.status() : null;
    }

    @Override
    public @Nullable SagaStatus status() {
        if (!isStarted()) {
            inbox.refuseForNow();
            return null;
        }
        return driver.status();
    }

    @Override
    public void result(ReplyTo<R> waiter) throws Exception {
        if (isStarted()) {
            driver.results.add(waiter);
        } else if (inbox.way() == Way.ONCE) {
            inbox.refuseForNow();
        } else {
            waiter.fail(inbox.notStarted());
        }
    }

    @Override
    public @Nullable SagaStatus cancel(String reason, boolean givesUpStep) throws Exception {
        var message = givesUpStep ? new Abort(reason) : new Cancel(reason);
        if (!isStarted()) {
            inbox.holdUntilStart(message);
            return null;
        }
        var machine = driver.machine();
        var obstacle = machine.whyNotCancelable(givesUpStep);
        if (obstacle.isPresent()) {
            return refuse(obstacle.get());
        } else if (driver.state().phase() == Phase.RUNNING) {
            driver.interrupt(machine.cancel(SagaMethods.abbreviate(reason), givesUpStep));
        }
        return driver.status();
    }

    @Override
    public @Nullable SagaStatus resume() throws Exception {
        if (status() == null) {
            return null;
        }
        var state = driver.state();
        switch (state.stage()) {
            case DECIDING -> driver.perform(Next.DECIDE, state.heldAfter() == null);
            case ATTEMPTING -> repeatTrigger(state);
            case WAITING -> inbox.receiveStored();
            case CALLING -> endIfResultsAreDropped(state);
            case BLOCKED -> resumeBlocked(state);
            case ENDED -> {}
        }
        return driver.status();
    }

    private void repeatTrigger(SagaState state) throws Exception {
        var step = driver.plan.find(state.step()).orElse(null);
        var trigger = step == null ? null : state.work().isUndo() ? step.undoTrigger() : step.trigger();
        if (trigger != null) {
            driver.trigger(trigger);
        } else if (state.work().isUndo()) {
            driver.interrupt(driver.machine().undoIsMissing());
        }
    }

    /** An operator who drops the result of an undo method's call has done its work by hand. */
    private void endIfResultsAreDropped(SagaState state) throws Exception {
        if (context.openCalls() == 0) {
            if (!state.work().isUndo()) {
                driver.machine().answered(Verdict.UNKNOWN, "lost the result of a call", 0);
            }
            driver.perform(driver.machine().callsEnded(), false);
        }
    }

    private void resumeBlocked(SagaState state) throws Exception {
        boolean isDropped = session.deadLetters.find(SagaStatus.NEEDS_OPERATOR).isEmpty();
        if (isDropped && state.work().isUndo() && state.work().calls() > 0 && inbox.way() != Way.EFFECT) {
            driver.interrupt(driver.machine().skip());
        }
    }

    /** The receiver of a refused {@code once} ask would only repeat its refusal, so that ask gets a new id. */
    private Next retry() {
        AskNotes.in(session.activation.parts).forEach(AskNotes::renewRefusedRequest);
        return driver.machine().retry();
    }

    @Override
    public @Nullable SagaStatus resolve(Resolve decision) throws Exception {
        if (status() == null) {
            return null;
        }
        var obstacle = obstacleTo(decision);
        if (obstacle.isPresent()) {
            return refuse(obstacle.get());
        }
        var machine = driver.machine();
        driver.interrupt(
                switch (decision.action()) {
                    case RETRY -> retry();
                    case SKIP -> machine.skip();
                    case UNDO -> machine.undoAnyway();
                });
        return driver.status();
    }

    private Optional<String> obstacleTo(Resolve decision) {
        boolean skipsUndo =
                decision.action() == Resolve.Action.SKIP && driver.state().isAttempting(decision.step(), true);
        if (skipsUndo && !hasFailingEffect()) {
            // The decision was probably made about the step, before another one began to undo it.
            return Optional.of("is undoing the step " + decision.step() + ", and that hasn't failed");
        }
        return driver.machine()
                .whyNotResolvable(decision, !session.notes.refusedCalls().isEmpty());
    }

    /** The decision may have reactivated the saga, which then handles it before it has resumed its deliveries. */
    private boolean hasFailingEffect() {
        var activation = session.activation;
        return activation.failures.hasFailing(id -> activation.parts.outbox().findPending(id) != null);
    }

    private @Nullable SagaStatus refuse(String problem) {
        methods.context().refuse(new IllegalStateException(methods.name() + " " + problem));
        return null;
    }

    // ---- the saga's own messages

    /** Whether a message is the trigger of a step or an undo method that is not due. */
    public boolean isObsolete(Object message) {
        for (var step : driver.plan.steps()) {
            if (message.equals(step.trigger()) || message.equals(step.undoTrigger())) {
                return !isDue(step.name(), message.equals(step.undoTrigger()));
            }
        }
        return false;
    }

    private boolean isDue(String step, boolean isUndo) {
        return isStarted()
                && driver.status().step().equals(step)
                && driver.state().isAttempting(step, isUndo);
    }

    @Override
    public void run(String step, Object trigger) throws Exception {
        if (isDue(step, false)) {
            steps.run(trigger);
        }
    }

    @Override
    public void undo(String step, Object trigger) throws Exception {
        if (isDue(step, true)) {
            steps.undo(trigger);
        }
    }

    @Override
    public void timeout(String step) throws Exception {
        if (step.equals(SagaReports.REMINDER)) {
            driver.reports.reminded();
        } else if (!isStarted()) {
            return;
        } else if (step.equals(SagaDriver.DELETION)) {
            context.deleteState();
        } else if (step.equals(SagaDriver.REPORT)) {
            report(driver.state());
        } else if (driver.status().step().equals(step)
                && (driver.state().stage() != Stage.WAITING || !inbox.receiveStored())) {
            driver.interrupt(driver.machine().timedOut());
        }
    }

    /** Called when any method has asked for the saga's deletion. */
    public void beforeDeletion() {
        checkDeletion();
        if (driver.reports.hasOpen()) {
            // The key must become free for another run, so the next incarnation keeps the reports visible.
            driver.trigger(saga.sagaTimeout(SagaReports.REMINDER));
        }
        long now = session.activation.wallMillis();
        if (!isStarted()) {
            return;
        } else if (saga.sagaUsesStepIds() && session.notes.run() == 0) {
            session.notes.setRun(1, now); // release 4e69c452 has started this run
        } else if (!saga.sagaUsesStepIds() && session.notes.run() <= 1 && awaitsMessages()) {
            session.notes.rememberRun(now);
        }
    }

    private boolean awaitsMessages() {
        return driver.plan.steps().stream().anyMatch(each -> each.kind() == SagaStep.Kind.AWAIT);
    }

    /** Throws if a handler outside of the steps would drop an undo that is owed, or may soon be. */
    private void checkDeletion() {
        if (!isStarted() || driver.status().hasEnded() || session.isInMethod()) {
            return;
        }
        var state = driver.state();
        boolean isUnderway = state.stage() == Stage.CALLING || state.work().effect() != SagaState.Effect.NONE;
        if (state.completed().stream().anyMatch(driver.plan::needsUndo)
                || (isUnderway && driver.plan.hasUndo(state.step()))) {
            throw new IllegalStateException(methods.name() + " must not delete its state at the step " + state.step()
                    + ", because that would leave it half done: send it Cancel, and wait for its end");
        }
    }

    private void report(SagaState state) throws Exception {
        boolean lackedUndo = state.work().isUndo()
                && state.work().calls() == 0
                && !state.work().hasUnknownCall();
        if (state.stage() == Stage.BLOCKED && lackedUndo && driver.plan.hasUndo(state.step())) {
            driver.interrupt(driver.machine().retry());
        } else if (state.stage() == Stage.BLOCKED) {
            driver.report(driver.status().reason());
        } else if (state.stage() == Stage.CALLING) {
            driver.report(state.step() + " can't end, because a call has no result. Drop the call if it never will");
        }
    }

    @Override
    public void answered(Result<?> result) throws Exception {
        var message = (CallResult)
                Objects.requireNonNull(session.activation.turn.actor().current(), "message");
        if (isStarted()) {
            new SagaCallResults(session, driver, methods, steps).handle(message);
        } else {
            methods.handleResult(message);
        }
    }
}
