package dev.casty.runtime.system;

import dev.casty.inspect.RunningHandler;
import dev.casty.inspect.RunningHandler.Wait;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.AskWait;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.dispatch.RunningTask;
import dev.casty.runtime.durable.transaction.HoldRequest;
import dev.casty.runtime.durable.transaction.Holds;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the running handlers and the asks on which they are blocked, for inspection.
 *
 * @param running the running actors, with their threads and run times
 * @param asks the ask on which an actor is blocked, by the actor's path
 * @param holders the node of the transaction that holds an actor, likewise
 */
record HandlerSnapshot(Map<Cell, RunningTask> running, Map<String, Ask> asks, Map<String, String> holders) {
    /** The package of the stack frames that call a handler, which are of no interest to users. */
    private static final String CELL_PACKAGE = "dev.casty.runtime.cell.";

    static HandlerSnapshot of(Dispatcher dispatcher, Holds holds) {
        var running = new LinkedHashMap<Cell, RunningTask>();
        var asks = new LinkedHashMap<String, Ask>();
        for (var each : dispatcher.runningTasks()) {
            if (each.task() instanceof Cell cell) {
                running.put(cell, each);
                if (cell.currentWait() instanceof AskWait wait && !wait.ask().isDone()) {
                    asks.put(cell.path(), wait.ask());
                }
            }
        }
        return new HandlerSnapshot(running, asks, holds.coordinators());
    }

    Set<Cell> cells() {
        return running.keySet();
    }

    /** Returns all running handlers, the longest-running first. */
    List<RunningHandler> report() {
        return running.keySet().stream()
                .map(this::reportOf)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(RunningHandler::time).reversed().thenComparing(RunningHandler::path))
                .toList();
    }

    /** Returns an actor's running handler, or null if it has none. */
    @Nullable
    RunningHandler reportOf(Cell cell) {
        var task = running.get(cell);
        if (task == null) {
            return null;
        }
        var message = cell.current();
        var path = cell.path();
        var ask = asks.get(path);
        return new RunningHandler(
                path,
                cell.actorType().name(),
                describe(message, holders.get(path)),
                Duration.ofNanos(task.nanos()),
                ask == null ? null : new Wait(ask.asked().path(), Descriptions.name(ask.message()), isInCycle(path)));
    }

    private static String describe(@Nullable Object message, @Nullable String holder) {
        var name = message == null || message instanceof HoldRequest ? "" : Descriptions.name(message);
        return holder == null ? name : (name + " (held by a transaction of " + holder + ")").strip();
    }

    /** Each actor waits for at most one other, so a walk that returns to its start has found a cycle. */
    private boolean isInCycle(String path) {
        var seen = new HashSet<String>();
        var at = path;
        while (seen.add(at)) {
            var ask = asks.get(at);
            if (ask == null) {
                return false;
            }
            at = ask.asked().path();
        }
        return at.equals(path);
    }

    /** Returns the handlers that are waiting for a reply from this actor. */
    List<RunningHandler> waitingFor(String path) {
        return report().stream()
                .filter(each ->
                        each.waitsFor() != null && each.waitsFor().asked().equals(path))
                .toList();
    }

    /** Returns the stack trace of an actor's handler, innermost frame first. */
    List<String> stackOf(Cell cell) {
        var task = running.get(cell);
        var thread = task == null ? null : task.thread();
        return thread == null
                ? List.of()
                : List.of(thread.getStackTrace()).stream()
                        .takeWhile(each -> !each.getClassName().startsWith(CELL_PACKAGE + "HandlerInvoker"))
                        .map(StackTraceElement::toString)
                        .toList();
    }
}
