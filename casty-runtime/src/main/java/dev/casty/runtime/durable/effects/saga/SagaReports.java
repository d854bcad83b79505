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

    /** Reports a call that counts as having had no effect, because the asks of its receiver may only read. No rule holds a service to that. */
    void receiverHasAskedOutside(String receiver) {
        var occurrence = "has taken a refused or withdrawn call for one without an effect, although " + receiver
                + " has failed after an ask that may have reached a service";
        if (session.waitsInDoubt()) {
            add(session.deadLetters.keep(
                    new Resume(), "the saga " + occurrence + ". Check that service, and drop this dead letter"));
        } else {
            SagaHazard.RELAYED_REQUEST.report(session.activation, occurrence);
        }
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
        notes.setUnreversed(List.of());
        if (reportPlainSend()) {
            remind(); // the crash that loses the message ends the warning too
        }
    }

    private boolean reportPlainSend() {
        var step = session.notes.stepWithPlainSend();
        if (step != null) {
            SagaHazard.PLAIN_SEND.report(
                    session.activation,
                    "can't know whether a durable actor has handled a plain send or askAsync of the step " + step
                            + " or of its undo method");
        }
        return step != null;
    }

    /** Handles the {@link #REMINDER}. */
    void reminded() {
        reportPlainSend();
        refresh();
    }

    private void remind() {
        cell.remind(SagaNotes.REPORT_REMINDER, WaitingSagas.INTERVAL, Duration.ZERO, saga.sagaTimeout(REMINDER));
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
            remind();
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
