package dev.casty.runtime.cell;

import dev.casty.runtime.ask.Ask;
import dev.casty.runtime.host.Barrier;
import dev.casty.runtime.host.Reconciliation;
import dev.casty.runtime.mailbox.Envelope;
import dev.casty.runtime.telemetry.ObservedMessage;

/** What becomes of an element that a stopped actor will not handle. */
final class Undelivered {
    private Undelivered() {}

    /** Leaves it to whoever goes on for the actor; if nobody does, its asker is told if it has one, else the system. */
    static void refuse(MailboxCell cell, Object element) {
        var all = cell.extrasIfAny();
        var forwarding = all == null ? null : all.forwarding;
        if (forwarding != null
                && (element instanceof Ask
                        || element instanceof Barrier
                        || element instanceof ObservedMessage
                        || !(element instanceof Envelope))) {
            forwarding.forward(element);
            return;
        }
        switch (element) {
            case Ask ask -> ask.fail(() -> cell.stoppedException(ask.message()));
            case Continuation<?, ?> continuation -> deadLetter(cell, continuation.message());
            case TerminationNotice notice -> deadLetter(cell, notice.message());
            case Reconciliation versions -> versions.done(cell.stoppedException(versions.message()));
            case Barrier barrier -> barrier.reach();
            case ObservedMessage observed -> deadLetter(cell, observed.message());
            case Envelope timer -> {}
            default -> deadLetter(cell, element);
        }
    }

    private static void deadLetter(MailboxCell cell, Object message) {
        cell.deadLetter(message, "the actor has stopped");
    }
}
