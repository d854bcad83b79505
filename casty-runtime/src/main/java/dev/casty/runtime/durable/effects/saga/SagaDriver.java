package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.TransactionObserver.Outcome;
import dev.casty.runtime.durable.effects.context.WaitingSagas;
import dev.casty.runtime.durable.effects.context.WaitingSagas.Wait;
import dev.casty.runtime.durable.effects.outbox.CallPeer;
import dev.casty.runtime.durable.effects.outbox.CallSender;
import dev.casty.runtime.durable.effects.saga.SagaMachine.Next;
import dev.casty.runtime.durable.effects.saga.SagaState.Effect;
import dev.casty.runtime.durable.effects.saga.SagaState.Stage;
import dev.casty.runtime.durable.parts.SagaNotes;
import dev.casty.saga.Resolve;
import dev.casty.saga.Resume;
import dev.casty.saga.SagaStatus;
import dev.casty.spi.ActorCell;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaActor;
import dev.casty.spi.SagaProgress;
import dev.casty.spi.SagaStep;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Carries out the decisions of a {@link SagaMachine} with deliveries and reminders, as part of one handler's change. */
final class SagaDriver<R extends @Nullable Object> {
    /** The step name in the reminder with which a saga that can't continue reports itself. */
    static final String REPORT = "(report)";

    private static final String LACKS_STEP =
            "another running release has a step that this one lacks. Finish the rollout, or roll it back";

    /** The step name in the reminder that deletes an ended saga. */
    static final String DELETION = "";

    private static final long MIN_CHECK_MILLIS = 250;
    private static final long MAX_CHECK_MILLIS = 15_000;
    private static final Duration MAX_SILENT_WAIT = Duration.ofMinutes(1);

    final SagaPlan plan;
    final SagaResults<R> results;
    final SagaReports reports;

    private final SagaActor<R> saga;
    private final GeneratedContext<?> context;
    private final ActorCell cell;
    private final SagaSession session;
    private @Nullable SagaMachine machine;
    private boolean defersConditions;

    SagaDriver(SagaActor<R> saga, GeneratedContext<?> context, ActorCell cell, SagaSession session) {
        this.saga = saga;
        this.context = context;
        this.cell = cell;
        this.session = session;
        plan = new SagaPlan(session.activation.path, saga.sagaSteps(context), session::lacksStepAfter);
        results = new SagaResults<>(saga, session);
        reports = new SagaReports(saga, cell, session);
    }

    // ---- the stored state

    SagaProgress progress() {
        return Objects.requireNonNull(saga.sagaProgress(), "progress");
    }

    SagaStatus status() {
        return progress().status();
    }

    /** Returns the machine of a saga that has been started. */
    SagaMachine machine() {
        if (machine == null) {
            var state = SagaLedger.read(progress(), session.notes.ledger(), plan);
            boolean isUnattempted = state.isAttempting(session.unattempted, false);
            machine = new SagaMachine(
                    plan, isUnattempted ? state.with(state.work().with(Effect.NONE)) : state);
        }
        return machine;
    }

    SagaState state() {
        return machine().state();
    }

    void start() throws Exception {
        machine = new SagaMachine(plan, SagaState.NEW);
        perform(machine.start(), true);
    }

    /**
     * Makes it durable that an attempt of the current step may have begun, unless the commit that started the step has.
     */
    void beginAttempt() {
        var state = state();
        if (state.step().equals(session.attempted) && state.work().effect() != Effect.NONE) {
            machine().attemptFailed();
        }
        var required = machine().beforeAttempt();
        if (!required.equals(state()) && !state.step().equals(session.unattempted)) {
            store(required);
            session.activation.turn.checkpoint();
        }
        session.unattempted = "";
        session.attempted = state.step();
    }

    /**
     * Makes it durable that the current step may have committed a transaction. After a crash, the saga then insists
     * on its outcome, even in a release that has rewritten the step.
     */
    void beginTransaction() {
        var required = machine().beforeTransaction();
        var ledger = SagaLedger.write(required, progress());
        if (!required.equals(state()) && !Arrays.equals(ledger, session.notes.ledger())) {
            session.activation.persistence.writeAhead(parts -> new SagaNotes(parts).setLedgerDespiteFailure(ledger));
        }
    }

    /** Records the failure of an attempt, whose handler is about to be rolled back. */
    void attemptFailed(@Nullable Outcome transaction) {
        var before = state();
        machine().attemptFailed(transaction);
        if (!state().equals(before) || !state().equals(machine().beforeAttempt())) {
            session.notes.setLedgerDespiteFailure(SagaLedger.write(state(), progress()));
        }
    }

    /** After a rollback, fields that are derived from the state are stale until the next message. */
    void rolledBack() {
        defersConditions = session.activation.type().mayHoldDerivedState();
    }

    /** Stores the message for a later step, or removes it if it is null. */
    void setEarly(String step, SagaProgress.@Nullable Early message) {
        saga.sagaProgress(progress().withEarly(step, message));
    }

    private void saveProgress(Instant since) {
        saga.sagaProgress(SagaLedger.progressOf(state(), progress(), since));
    }

    // ---- decisions

    /** Carries out a decision that doesn't come from the current step's own trigger, which may still be pending. */
    void interrupt(Next next) throws Exception {
        if (next != Next.NOTHING) {
            session.sender.get().retryOwnDeliveries();
        }
        perform(next, false);
    }

    /**
     * Carries out a decision, and those that follow from it.
     *
     * @param mayFail whether the handler has done nothing yet that must not be repeated if a condition throws
     */
    void perform(Next first, boolean mayFail) throws Exception {
        if (first != Next.NOTHING && first != Next.WITHDRAW && first != Next.BLOCK) {
            leaveStep();
        }
        var next = first;
        Object time = null;
        while (next == Next.DECIDE) {
            boolean isHeld = machine().staysHeld();
            boolean keepsWaiting = isHeld && state().step().equals(status().step());
            saveProgress(keepsWaiting ? status().since() : context.clock().instant());
            if (awaitsStart()) {
                break;
            } else if (isHeld) {
                awaitRelease();
                break;
            } else if (defersConditions) {
                trigger(new Resume());
                break;
            }
            boolean holds;
            try {
                holds = conditionHolds();
                time = holds && !state().step().isEmpty() ? timeOf(machine().current()) : null;
            } catch (Exception e) {
                if (mayFail) {
                    throw e;
                }
                trigger(new Resume()); // fails in the same way, and is retried and reported
                break;
            }
            next = machine().decided(holds);
        }
        saveProgress(next == Next.BEGIN || next == Next.END ? context.clock().instant() : status().since());
        switch (next) {
            case BEGIN -> begin(first == Next.BEGIN ? timeoutOfRepetition() : time);
            case WITHDRAW -> withdraw();
            case REPEAT_CALLS -> repeatCalls();
            case BLOCK -> block();
            case END -> end();
            case DECIDE, NOTHING -> {}
        }
        if (next != Next.END) {
            boolean isPrepared = state().step().equals(session.unattempted);
            store(isPrepared ? machine().beforeAttempt() : state());
        }
    }

    /** Checks again at growing intervals. The reminder makes the saga due work for whichever process has it by then. */
    private void awaitRelease() {
        var waited = Duration.between(status().since(), context.clock().instant());
        long delayMillis = Math.clamp(waited.toMillis() / 2, MIN_CHECK_MILLIS, MAX_CHECK_MILLIS);
        cell.remind(SagaNotes.REMINDER, Duration.ofMillis(delayMillis), Duration.ZERO, new Resume());
        if (waited.compareTo(MAX_SILENT_WAIT) >= 0) {
            var system = session.activation.system;
            if (!system.waitingSagas().contains(plan.saga())) {
                system.events()
                        .warn(session.activation.type().actorClass(), plan.saga() + " waits, because " + LACKS_STEP);
            }
            listAsStuck(Wait.RELEASE, LACKS_STEP);
        }
    }

    private boolean awaitsStart() {
        return context.openCalls() > 0 && state().completed().isEmpty() && session.notes.hasDecisiveCalls();
    }

    private void store(SagaState state) {
        session.notes.setLedger(SagaLedger.write(state, progress()));
    }

    private void leaveStep() {
        context.cancelReminder(SagaNotes.REMINDER);
        if (!state().step().equals(status().step())) {
            new StepRequests(session.activation, status().step()).clear();
        }
        if (state().reason().isEmpty()) {
            session.notes.setRefusal(null);
        }
        if (state().stage() != Stage.CALLING) {
            session.notes.clearRefusedCalls();
        }
        session.deadLetters.find(SagaStatus.NEEDS_OPERATOR).forEach(session.deadLetters::dropAfterCommit);
        var waiting = session.activation.system.waitingSagas();
        if (waiting.contains(plan.saga())) {
            session.activation.hold(DeferredEffect.of(() -> waiting.remove(plan.saga())));
        }
    }

    /** The result is computed before the end, so that a failing {@code @End} method doesn't repeat the last step. */
    private boolean conditionHolds() throws Exception {
        if (state().step().isEmpty()) {
            results.prepare();
            return true;
        }
        return machine().current().condition().call();
    }

    private static @Nullable Object timeOf(SagaStep step) throws Exception {
        var time = step.timeout().call();
        if (time == null && step.kind() == SagaStep.Kind.SLEEP) {
            throw new IllegalStateException("the @Sleep method " + step.name() + " must not return null");
        }
        return time;
    }

    private @Nullable Object timeoutOfRepetition() throws Exception {
        return state().work().isUndo() ? null : timeOf(machine().current());
    }

    private void begin(@Nullable Object time) {
        var step = machine().current();
        if (state().work().isUndo()) {
            trigger(Objects.requireNonNull(step.undoTrigger(), "undoTrigger"));
            return;
        }
        if (time instanceof Instant instant) {
            cell.remind(SagaNotes.REMINDER, instant, Duration.ZERO, saga.sagaTimeout(step.name()));
        } else if (time instanceof Duration delay) {
            remind(delay.isNegative() ? Duration.ZERO : delay, step.name());
        }
        var trigger = step.trigger();
        if (trigger != null) {
            boolean isImmediate = session.activation.type().limit(trigger) == null;
            session.unattempted = isImmediate && state().work().effect() == Effect.NONE ? step.name() : "";
            if (isImmediate && step.isTransactional()) {
                // The step has no effect without its own commit, so it needn't wait for this one.
                session.sender
                        .get()
                        .deliverEarly(GeneratedRef.of(context.self()), trigger, DeliveryTerms.Kind.COMPENSATION);
            } else {
                trigger(trigger);
            }
        } else if (progress().early().containsKey(step.name())) {
            trigger(new Resume());
        }
    }

    private void remind(Duration delay, String step) {
        cell.remind(SagaNotes.REMINDER, delay, Duration.ZERO, saga.sagaTimeout(step));
    }

    /** A delivery is sent only after the commit, and this kind is never given up. */
    void trigger(Object message) {
        session.sender.get().deliver(GeneratedRef.of(context.self()), message, DeliveryTerms.Kind.COMPENSATION, 0);
    }

    /** A final step would have to wait for an operator if a withdrawal left its outcome unknown. */
    private void withdraw() {
        boolean mustBeCertain = state().isPastPoint() || machine().isAtFinalStep();
        session.sender.get().calls().withdrawStepCalls(mustBeCertain);
        reportIfStillCalling();
    }

    /** Has the saga reported if a call keeps it from turning back. A step's timeout still withdraws its calls first. */
    void reportIfStillCalling() {
        if (!state().work().givenUp().isEmpty() || !context.hasReminder(SagaNotes.REMINDER)) {
            remind(WaitingSagas.INTERVAL, REPORT);
        }
    }

    private void repeatCalls() {
        var refused = session.notes.refusedCalls();
        session.notes.clearRefusedCalls();
        for (var each : refused) {
            var to = CallPeer.refAt(each.receiver(), session.activation);
            var message = each.message().decode(to.actorType(), session.activation.surroundings());
            session.sender.get().deliver(to, message, DeliveryTerms.Kind.ORDINARY, CallSender.NO_TIMEOUT);
        }
    }

    private void block() {
        if (session.deadLetters.find(SagaStatus.NEEDS_OPERATOR).isEmpty()) {
            var doubt = state().work().effect() == Effect.UNCERTAIN
                            && !state().work().isUndo()
                    ? ". An attempt of that step may have taken effect: check that, and send Resolve.skip or"
                            + " Resolve.undo"
                    : "";
            session.deadLetters.keep(Resolve.retry(state().step()), status().reason() + doubt);
        }
        report(status().reason());
    }

    /** Lists the saga as stuck, and has it reactivated to repeat that, on whichever node it is by then. */
    void report(String reason) {
        listAsStuck(Wait.OPERATOR, reason);
        remind(WaitingSagas.INTERVAL, REPORT);
    }

    private void listAsStuck(Wait awaited, String reason) {
        var waiting = session.activation.system.waitingSagas();
        var status = status();
        session.activation.hold(
                DeferredEffect.of(() -> waiting.report(plan.saga(), awaited, status.step(), reason, status.since())));
    }

    private void end() throws Exception {
        for (var step : List.copyOf(progress().early().keySet())) {
            var early = Objects.requireNonNull(progress().early().get(step), step);
            session.deadLetters.keep(early, "the saga has ended without running the step " + step);
            setEarly(step, null);
        }
        reports.sagaEnded(status().phase() == SagaStatus.Phase.UNDONE);
        session.notes.ended();
        remind(session.activation.type().requestRetention(), DELETION);
        results.replyToWaiters();
    }
}
