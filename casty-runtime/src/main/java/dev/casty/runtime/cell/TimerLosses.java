package dev.casty.runtime.cell;

import dev.casty.runtime.actor.event.TimerLog;
import dev.casty.runtime.actor.timer.TimerMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports to the {@link TimerLog} when a durable or clustered actor starts a timer, and when it loses one without having
 * been asked to stop. Any other actor loses its timers only together with the state that they belong to.
 */
final class TimerLosses {
    private TimerLosses() {}

    static void timerStarted(Cell cell, Object message) {
        if (!outlivesInstance(cell)) {
            return;
        }
        var log = cell.environment().eventBus().timers();
        if (cell.is(CellState.STARTING)) {
            log.startedByHook(cell.actorClass(), message);
        } else {
            log.startedByHandler(cell.actorClass(), message);
        }
    }

    /** Reports the timers of an actor and its descendants. Must precede the stop or restart that cancels them. */
    static void report(Cell cell, String reason) {
        report(cell, cell, reason);
    }

    private static void report(Cell cell, Cell ending, String reason) {
        var cold = cell.coldIfAny();
        if (cold == null || cell.isStopping()) {
            return;
        }
        if (outlivesInstance(cell)) {
            var log = cell.environment().eventBus().timers();
            for (var message : timerMessages(cold)) {
                log.dropped(
                        cell.actorClass(),
                        cell.path(),
                        message,
                        (cell == ending ? "it" : ending.path()) + " " + reason);
            }
        }
        Children.list(cell).forEach(child -> child.runInTurn(() -> report(child, ending, reason)));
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
        var root = cell;
        for (var parent = cell.parent(); parent != null; parent = parent.parent()) {
            root = parent;
        }
        return cell.persistence() != null || root.isClustered();
    }
}
