package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.durable.effects.context.WaitingSagas;
import dev.casty.runtime.durable.parts.SagaNotes;
import dev.casty.saga.Resume;
import dev.casty.spi.ActorCell;
import dev.casty.spi.SagaActor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Keeps the doubts that don't stop a saga visible until an operator has settled them. A report is a dead letter of the saga, and
 * is listed in {@code health()} until that is dropped or resent. All changes are part of the running handler's change.
 */
record SagaReports(SagaActor<?> saga, ActorCell cell, SagaSession session) {
    /** The step name in the reminder that lists the saga again, on whichever node it is by then. */
    static final String REMINDER = "(unsettled)";

    /** Makes a dead letter a report. */
    void add(String deadLetter) {
        session.notes.setReport(deadLetter, true);
        refresh();
    }

    /** Reports what a saga has left open at its end. */
    void sagaEnded(boolean isUndone) {
        var notes = session.notes;
        if (isUndone && notes.hasUnreversed()) {
            add(session.deadLetters.keep(
                    new Resume(),
                    "the saga is undone, but no undo method has reversed the call that its @Start or @Await method"
                            + " made to "
                            + notes.unreversed().getFirst()
                            + ". Reverse that by hand if it has changed anything, and drop this"
                            + " dead letter. A call in a step with an undo method needs no such check"));
        }
        if (isUndone && notes.hasOutsideEffect()) {
            SagaHazard.OUTSIDE_OF_STEPS.report(
                    session.activation,
                    "is undone, but a message that it sent outside of its steps may have taken effect");
        }
        var step = notes.stepWithPlainSend();
        if (step != null) {
            SagaHazard.PLAIN_SEND.report(
                    session.activation,
                    "has ended without knowing whether a durable actor has handled a plain send or askAsync of the"
                            + " step "
                            + step + " or of its undo method");
        }
        notes.setUnreversed(List.of());
        notes.setStepWithPlainSend(null);
    }

    /** Forgets the reports that an operator has settled, and lists the saga if others are left. Returns whether they are. */
    boolean refresh() {
        var activation = session.activation;
        boolean isOpen = false;
        for (var each : session.notes.reports()) {
            if (activation.parts.hasOutbox() && activation.parts.outbox().findDeadLetter(each) != null) {
                isOpen = true;
            } else {
                session.notes.setReport(each, false);
            }
        }
        var waiting = activation.system.waitingSagas();
        if (isOpen) {
            var since = Objects.requireNonNull(saga.sagaProgress(), "progress")
                    .status()
                    .since();
            cell.remind(SagaNotes.REPORT_REMINDER, WaitingSagas.INTERVAL, Duration.ZERO, saga.sagaTimeout(REMINDER));
            activation.hold(DeferredEffect.of(() -> list(waiting, since)));
        } else {
            waiting.settle(activation.path);
        }
        return isOpen;
    }

    private void list(WaitingSagas waiting, Instant since) {
        var activation = session.activation;
        if (waiting.reportUnsettled(activation.path, since)) {
            activation
                    .system
                    .events()
                    .warn(activation.type().actorClass(), activation.path + " " + WaitingSagas.UNSETTLED);
        }
    }
}
