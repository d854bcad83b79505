package dev.casty.runtime.cell;

import dev.casty.runtime.actor.host.DeferredEffect;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Extends the rollback of a handler to its callbacks, timers, watches and children, which might otherwise pay or refund what it
 * never took. This applies with version 2 of the defaults, and in a transaction.
 */
final class Rollbacks {
    private Rollbacks() {}

    private record Either(Runnable onRelease, Runnable onRollback, boolean mayReleaseEarly) implements DeferredEffect {
        @Override
        public void release() {
            onRelease.run();
        }

        @Override
        public void refuse(String reason, Throwable cause) {
            onRollback.run();
        }
    }

    /** The steps that undo one handler's changes of its timers and watches, latest first. */
    private record UndoLog(Deque<Runnable> steps) implements DeferredEffect {
        @Override
        public void release() {}

        @Override
        public void refuse(String reason, Throwable cause) {
            steps.forEach(Runnable::run);
        }

        @Override
        public boolean followsFields() {
            return true;
        }
    }

    private static boolean apply(Cell cell) {
        return cell.isHolding() && (cell.type().hasLosslessDefaults() || CellTransaction.isHeld(cell));
    }

    private static Stream<DeferredEffect> held(Cell cell) {
        return Objects.requireNonNull(cell.persistence(), "persistence")
                .effects()
                .held();
    }

    /** Undoes a change of a timer or a watch, unless a refusal has left all fields as they were. */
    static void undo(Cell cell, Runnable step) {
        if (apply(cell)) {
            var log = (UndoLog)
                    held(cell).filter(UndoLog.class::isInstance).findFirst().orElse(null);
            if (log == null) {
                log = new UndoLog(new ArrayDeque<>(1));
                cell.hold(log);
            }
            log.steps().addFirst(step);
        }
    }

    /** Called before each change of the receive timeout. */
    static void restoreReceiveTimeout(Cell cell) {
        var before = cell.hasCold() ? cell.cold().receiveTimeout : null;
        undo(cell, () -> {
            if (cell.isRunning()) {
                Lifecycle.cancelReceiveTimeout(cell.cold());
                cell.cold().receiveTimeout = before == null ? null : before.startAgain(cell);
            }
        });
    }

    /** Cancels a callback, unless a blocking ask has sent the handler's earlier asks, for which it may be waiting. */
    static void cancel(Cell cell, Continuation<?, ?> callback) {
        if (apply(cell)) {
            cell.hold(new Either(() -> {}, callback::cancel, held(cell).anyMatch(DeferredEffect::mayReleaseEarly)));
        }
    }

    /** Launches a child when the handler's messages are sent. After a rollback, it stops without ever having an instance. */
    static void launch(Cell parent, Cell child, Runnable launch) {
        if (!apply(parent)) {
            launch.run();
            return;
        }
        Runnable discard = () -> {
            child.cold().isDiscarded = true;
            child.requestStop();
            launch.run();
        };
        parent.hold(new Either(launch, discard, true));
    }
}
