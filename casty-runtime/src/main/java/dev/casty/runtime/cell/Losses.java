package dev.casty.runtime.cell;

import dev.casty.runtime.actor.event.LossLog;
import dev.casty.runtime.actor.event.LossLog.Source;
import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.timer.TimerMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports to the {@link LossLog} when a durable or clustered actor starts a timer or a watch, and when it loses one
 * without having been asked to stop. Any other actor loses them only together with the state that they belong to.
 */
final class Losses {
    private enum Transition {
        STOP,
        /** The only transition in which an actor keeps its watches. */
        RESTART,
        MOVE
    }

    private Losses() {}

    static void started(Cell cell, Source source, Object message) {
        if (!outlivesInstance(cell)) {
            return;
        }
        var log = cell.environment().eventBus().losses();
        if (cell.is(CellState.STARTING)) {
            var root = rootOf(cell);
            log.startedByHook(source, cell.actorClass(), message, root.isClustered() || root.isKeyed());
        } else if (source != Source.WATCH || !cell.type().hasStartHook()) { // such a hook may watch again
            log.startedByHandler(source, cell.actorClass(), message);
        }
    }

    // Each of these covers the actor's descendants too, and must precede the stop or restart.

    static void beforeStop(Cell cell, String reason) {
        report(cell, cell, Transition.STOP, reason, null);
    }

    static void beforeRestart(Cell cell) {
        report(cell, cell, Transition.RESTART, "is restarting", () -> {});
    }

    /** Has a running actor reactivated if it loses anything, so that its start hook can restore that. */
    static void beforeMove(Cell cell, ForwardingAddress forwarding) {
        // A failed actor might fail in the same way as soon as it is activated, again and again.
        Runnable reactivate = cell.is(CellState.RUNNING) ? forwarding::reactivate : null;
        report(cell, cell, Transition.MOVE, "is moving to another node or being replaced", reactivate);
    }

    private static void report(
            Cell cell, Cell ending, Transition transition, String reason, @Nullable Runnable startAgain) {
        var cold = cell.coldIfAny();
        if (cold == null || cell.isStopping()) {
            return;
        }
        if (outlivesInstance(cell)) {
            var log = cell.environment().eventBus().losses();
            var timers = timerMessages(cold);
            var watches = cell == ending && transition == Transition.RESTART ? List.of() : DeathWatch.messages(cell);
            if (!timers.isEmpty() || !watches.isEmpty()) {
                var cause = (cell == ending ? "it" : ending.path()) + " " + reason;
                boolean startsAgain = startAgain != null;
                // The hook runs on another node, and may depend on the state, so this node can't tell what it restores.
                boolean isLeftToHook = startsAgain
                        && cell == ending
                        && transition == Transition.MOVE
                        && cell.persistence() != null
                        && cell.type().hasStartHook();
                if (!isLeftToHook) {
                    timers.forEach(each ->
                            log.dropped(Source.TIMER, cell.actorClass(), cell.path(), each, cause, startsAgain));
                    watches.forEach(each ->
                            log.dropped(Source.WATCH, cell.actorClass(), cell.path(), each, cause, startsAgain));
                }
                if (startAgain != null) {
                    startAgain.run();
                }
            }
        }
        Children.list(cell)
                .forEach(child -> child.runInTurn(() -> report(child, ending, transition, reason, startAgain)));
    }

    private static List<Object> timerMessages(ColdFields cold) {
        var messages = new ArrayList<Object>();
        if (cold.timers != null) {
            cold.timers.messages().forEach(messages::add);
        }
        if (cold.receiveTimeout != null) {
            messages.add(cold.receiveTimeout.message());
        }
        if (cold.stash != null) {
            cold.stash.elements().forEach(each -> {
                if (each instanceof TimerMessage timer) {
                    messages.add(timer.message());
                }
            });
        }
        return messages;
    }

    private static boolean outlivesInstance(Cell cell) {
        return cell.persistence() != null || rootOf(cell).isClustered();
    }

    private static Cell rootOf(Cell cell) {
        var root = cell;
        for (var parent = cell.parent(); parent != null; parent = parent.parent()) {
            root = parent;
        }
        return root;
    }
}
