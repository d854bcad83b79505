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

/**
 * Keeps the doubts that don't stop a saga visible until an operator has settled them. A report is a dead letter of the saga, and
 * is listed in {@code health()} until that is dropped or resent. All changes are part of the running handler's change.
 */
record SagaReports(SagaActor<?> saga, ActorCell cell, SagaSession session) {
    /** The step name in the reminder that lists the saga again, on whichever node it is by then. */
    static final String REMINDER = "(unsettled)";

    private static final String UNSETTLED =
            "may have left work half done. Check its dead letters, and resend or drop them";

    /** Makes a dead letter a report. */
    void add(String deadLetter) {
        session.notes.addReport(deadLetter, session.activation.wallMillis());
        refresh();
    }

    /** Makes a report that has no message of its own. {@code occurrence} continues a sentence about the saga. */
    private void add(String occurrence, String check) {
        add(session.deadLetters.keep(
                new Resume(), "the saga " + occurrence + ". " + check + ", and drop this dead letter"));
    }

    /** Reports a call that counts as having had no effect, although the rollback of its receiver may have missed something. */
    void receiverMayHaveUsedService(String receiver) {
        add(
                "has taken a refused or withdrawn call for one without an effect, although an unfinished attempt of "
                        + receiver + " may have reached a service",
                "Check that service");
    }

    /** Reports a request that counts as having had no effect, although its receiver's rollback hasn't reached another actor. */
    void receiverHasAsked(String receiver) {
        add(
                "has taken a refused or withdrawn request for one without an effect, although " + receiver
                        + " has made a once request for it",
                "Reverse that by hand, or declare trustRefusal = true if a refusal leaves nothing to reverse");
    }

    /** Reports a message of an undo method that was handled, by a receiver whose state lacks the step's work. */
    void undoMayHaveMissedWork(String step, String receiver) {
        add(
                "has undone " + step + " with a message to " + receiver
                        + ", whose handler reads stored fields that have no record of that step",
                "Check that the work at its service is reversed");
    }

    /** Reports a step that counts as having had no effect, although it seems to have made a request besides its calls. */
    void undeclaredRequest(String step) {
        add(
                "doesn't undo " + step
                        + ", whose calls were refused, although that step may have made a request to a service",
                "Reverse that request by hand, or declare trustRefusal = true if it is a lookup");
    }

    /** Reports a message of an undo method that was sent, although the step may not have done what it reverses. */
    void unmatchedUndo(String step, String receiver) {
        add(
                "has undone " + step + " with a message to " + receiver
                        + ", although that part of the step may not have happened",
                "Check that actor");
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
        if (reportStoredHazards()) {
            remind(); // the crash that does the harm ends the warning too
        }
    }

    /** Returns whether there are any. */
    private boolean reportStoredHazards() {
        boolean hasEarlyChange = session.notes.hasEarlyChange();
        if (hasEarlyChange) {
            SagaHazard.EARLY_CHANGE.report(
                    session.activation,
                    "has changed another actor in a way that a retry repeats, such as from the start hook of a child");
        }
        var step = session.notes.stepWithPlainSend();
        if (step != null) {
            SagaHazard.PLAIN_SEND.report(
                    session.activation,
                    "can't know whether a durable actor has handled a plain send or askAsync of the step " + step
                            + " or of its undo method");
        }
        return hasEarlyChange || step != null;
    }

    /** Handles the {@link #REMINDER}. */
    void reminded() {
        reportStoredHazards();
        refresh();
    }

    private void remind() {
        cell.remind(SagaNotes.REPORT_REMINDER, WaitingSagas.INTERVAL, Duration.ZERO, saga.sagaTimeout(REMINDER));
    }

    /** Lists the saga for as long as it has an open report. */
    private void refresh() {
        var activation = session.activation;
        var waiting = activation.system.waitingSagas();
        if (hasOpen()) {
            var progress = saga.sagaProgress();
            var since = progress == null
                    ? activation.system.clock().instant()
                    : progress.status().since();
            remind();
            activation.hold(DeferredEffect.of(() -> list(waiting, since)));
        } else {
            waiting.settle(activation.path);
        }
    }

    /** Returns whether a report is open, and forgets those that an operator has settled. */
    boolean hasOpen() {
        var parts = session.activation.parts;
        for (var each : session.notes.reports()) {
            if (!parts.hasOutbox() || parts.outbox().findDeadLetter(each) == null) {
                session.notes.removeReport(each);
            }
        }
        return !session.notes.reports().isEmpty();
    }

    private void list(WaitingSagas waiting, Instant since) {
        var activation = session.activation;
        if (waiting.report(activation.path, WaitingSagas.Wait.CHECK, "", UNSETTLED, since)) {
            activation.system.events().warn(activation.type().actorClass(), activation.path + " " + UNSETTLED);
        }
    }
}
