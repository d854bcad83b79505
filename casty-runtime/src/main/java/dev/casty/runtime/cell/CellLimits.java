package dev.casty.runtime.cell;

import dev.casty.runtime.actor.ask.DeliveredMessage;
import java.util.Objects;

/** Connects a cell with the limits of its handlers. */
final class CellLimits {
    private CellLimits() {}

    /** Handles a delivery for a handler with a {@code @Limit}, once it has a permit. */
    static void handleLimited(Cell cell, DeliveredMessage delivered) {
        var limit = Objects.requireNonNull(cell.type().limit(delivered.message()), "limit");
        cell.environment().limits().run(limit, delivered, () -> HandlerInvoker.handleDelivery(cell, delivered));
    }
}
