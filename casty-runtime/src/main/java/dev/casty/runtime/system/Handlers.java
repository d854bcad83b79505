package dev.casty.runtime.system;

import dev.casty.inspect.RunningHandler;
import dev.casty.inspect.RunningHandler.Wait;
import dev.casty.runtime.ask.Ask;
import dev.casty.runtime.ask.FutureAsk;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.dispatch.Occupation;
import dev.casty.runtime.host.Wording;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The handlers that run at one moment, and who waits for whom.
 *
 * @param running who runs, and how
 * @param asks in which ask they wait, as far as they do
 */
record Handlers(Map<Cell, Occupation> running, Map<String, Ask> asks) {
    /** What is outside of a handler on its thread: nobody looks for a mistake there. */
    private static final String OUTSIDE = "dev.casty.runtime.cell.";

    /** Those of now. */
    static Handlers of(Dispatcher dispatcher) {
        var running = new LinkedHashMap<Cell, Occupation>();
        var asks = new LinkedHashMap<String, Ask>();
        for (var each : dispatcher.occupations()) {
            if (each.task() instanceof Cell cell) {
                running.put(cell, each);
                var ask = askOf(cell, each.thread());
                if (ask != null && !ask.isDone()) {
                    asks.put(cell.path(), ask);
                }
            }
        }
        return new Handlers(running, asks);
    }

    /** Who waits for the future of an ask is found by what the thread waits for. */
    private static @Nullable Ask askOf(Cell cell, @Nullable Thread thread) {
        var ask = cell.waitsIn();
        return ask != null
                ? ask
                : thread != null && LockSupport.getBlocker(thread) instanceof FutureAsk.Reply reply
                        ? reply.ask()
                        : null;
    }

    Set<Cell> cells() {
        return running.keySet();
    }

    /** All, the one that has run longest first. */
    List<RunningHandler> report() {
        return running.keySet().stream()
                .map(this::reportOf)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(RunningHandler::time).reversed().thenComparing(RunningHandler::path))
                .toList();
    }

    /** That of one actor; null if none runs. */
    @Nullable
    RunningHandler reportOf(Cell cell) {
        var occupation = running.get(cell);
        if (occupation == null) {
            return null;
        }
        var message = cell.current();
        var path = cell.path();
        var ask = asks.get(path);
        return new RunningHandler(
                path,
                cell.actorType().name(),
                message == null ? "" : Wording.name(message),
                Duration.ofNanos(occupation.nanos()),
                ask == null ? null : new Wait(ask.asked().path(), Wording.name(ask.message()), isInCircle(path)));
    }

    /** Each waits for one at most, so whoever comes back to the beginning is in a circle. */
    private boolean isInCircle(String path) {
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

    /** Who waits for an answer of this actor. */
    List<RunningHandler> waitingFor(String path) {
        return report().stream()
                .filter(each ->
                        each.waitsFor() != null && each.waitsFor().asked().equals(path))
                .toList();
    }

    /** Where the handler of an actor is in the program, the innermost call first. */
    List<String> stackOf(Cell cell) {
        var occupation = running.get(cell);
        var thread = occupation == null ? null : occupation.thread();
        return thread == null
                ? List.of()
                : List.of(thread.getStackTrace()).stream()
                        .takeWhile(each -> !each.getClassName().startsWith(OUTSIDE + "HandlerInvoker"))
                        .map(StackTraceElement::toString)
                        .toList();
    }
}
