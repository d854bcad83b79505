package dev.casty.runtime.cell;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import java.util.Objects;

/** Connects a cell with the limits of its handlers. */
final class CellLimits {
    private CellLimits() {}

    /** Handles a delivery for a handler with a {@code @Limit}. It needs a permit unless it can do no work. */
    static void handleLimited(Cell cell, DeliveredMessage delivered) {
        var limit = Objects.requireNonNull(cell.type().limit(delivered.message()), "limit");
        var limits = cell.environment().limits();
        var persistence = cell.plan().durable() ? cell.persistence() : null;
        if (delivered.isDone()) {
            limits.withdraw(limit, delivered);
        } else if (!delivered.mayReachHandler() || CellSagas.isObsolete(cell, delivered.message())) {
            limits.withdraw(limit, delivered);
            HandlerInvoker.handleDelivery(cell, delivered);
        } else if (persistence != null
                && delivered.tag() == null
                && CellEffects.of(cell, persistence).receive(delivered) == null) {
            limits.withdraw(limit, delivered); // a duplicate or out of order, and answered as such
        } else {
            limits.run(limit, delivered, () -> HandlerInvoker.handleDelivery(cell, delivered));
        }
    }

    /** Only a cell with cold fields checks its messages with {@link #warnIfBypassed}, which keeps that off the fast path. */
    static void watch(Cell cell) {
        if (!cell.type().limits().isEmpty()) {
            var unused = cell.cold();
        }
    }

    /** Reports a plain message or an ask for a handler with a {@code @Limit}. */
    static void warnIfBypassed(Cell cell, Object element) {
        boolean isDirect = !(element instanceof DeliveredMessage)
                && (element instanceof Ask || element instanceof ObservedMessage || !(element instanceof Envelope));
        if (isDirect) {
            var message = element instanceof Envelope envelope ? envelope.message() : element;
            var limit = cell.type().limit(message);
            if (limit != null) {
                cell.environment().limits().bypassed(limit, cell.path(), message);
            }
        }
    }
}
