package dev.casty.runtime.cell;

import dev.casty.runtime.ask.DeliveredMessage;
import dev.casty.runtime.host.Barrier;
import dev.casty.runtime.host.Reconciliation;
import dev.casty.spi.ActorType;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The behavior of a cell without an instance; see {@link Reactivation}. On the cell's thread unless noted otherwise. */
final class Dormancy {
    /** How long the cell waits for the message for which it was reactivated. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long BUSY_CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private Dormancy() {}

    static void begin(Cell cell) {
        CellEffects.start(cell);
        checkLater(cell, LINGER_NANOS);
    }

    /** Handles an element of the mailbox. Duplicates and requests to close a sequence need no instance. */
    static void handle(Cell cell, Object element) {
        switch (element) {
            case DeliveredMessage delivered -> {
                var persistence = cell.persistence();
                if (persistence == null || CellEffects.of(cell, persistence).receive(delivered) != null) {
                    reviveFor(cell, delivered);
                }
            }
            case Barrier barrier -> barrier.reach();
            case ReceiveTimeout timeout -> cell.deliver(timeout);
            case Reconciliation versions -> cell.refuse(versions);
            // A local ref ends with its incarnation, but a clustered one means whichever actor has the name.
            default -> {
                if (cell.hasWholePath()) {
                    reviveFor(cell, element);
                } else {
                    cell.refuse(element);
                }
            }
        }
    }

    private static void reviveFor(Cell cell, Object element) {
        var reactivation = Objects.requireNonNull(cell.extras().reactivation, "reactivation");
        if (reactivation.isPlaceholder()) {
            cell.refuse(element);
        } else {
            reactivation.revive();
            cell.bringBack(element);
            cell.startInstance();
        }
    }

    private static void checkLater(Cell cell, long nanos) {
        cell.environment().scheduler().schedule(nanos, () -> {
            if (cell.is(LivingCell.State.RUNNING)) {
                cell.tellSystem(new SystemMessage.Run(() -> check(cell)));
            }
        });
    }

    private static void check(Cell cell) {
        var persistence = cell.persistence();
        var parts = persistence == null ? null : persistence.state().partsIfAny();
        if (!cell.is(LivingCell.State.RUNNING) || cell.instanceIfAny() != null) {
            return;
        } else if (cell.hasMessages()
                || !cell.livingChildren().isEmpty()
                || parts != null && parts.hasOutbox() && parts.outbox().hasUnfinishedWork()) {
            checkLater(cell, BUSY_CHECK_NANOS);
            return;
        }
        cell.turnAway();
        if (persistence != null && parts != null && parts.isExpiredTombstone()) {
            CellEffects.close(cell, false);
            persistence.removeTombstone();
        }
        if (cell.hasWholePath()) {
            cell.extras().passivated = persistence != null && persistence.isTombstone();
            cell.enter(LivingCell.State.FAILED); // takes no more messages, which the host forwards
            cell.environment().release(cell);
        } else {
            cell.stop();
        }
    }

    /** Adds a placeholder below a parent, unless it has a child of that name. */
    static void addPlaceholder(Cell parent, String name, ActorType<?, ?> type) {
        var existing = parent.child(name);
        if (parent.isAlive() && (existing == null || existing.endsSoon())) {
            parent.addChild(Cell.child(parent, name, Reactivation.placeholder(type)), existing);
        }
    }
}
