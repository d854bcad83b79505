package dev.casty.runtime.operations;

import dev.casty.runtime.durable.inspection.ReadWindow;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Runs the tasks of one job, each of which reads a state, as many at once as a {@link ReadWindow} allows. Thread-safe. */
final class WindowedReads {
    private static final int MAX_CONCURRENT = 32;

    private final AsyncSteps steps;
    private final ReadWindow window = new ReadWindow(MAX_CONCURRENT);
    private final Queue<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();
    private int running;

    WindowedReads(AsyncSteps steps) {
        this.steps = steps;
    }

    /** Runs a task when it is its turn. It must record the state in the window, and its result must not retain it. */
    <T> CompletableFuture<T> run(Function<ReadWindow, CompletableFuture<T>> task) {
        var turn = new CompletableFuture<Boolean>();
        var result = steps.detach(turn, _ -> task.apply(window));
        synchronized (this) {
            waiting.add(turn);
        }
        admit(0);
        return result.whenComplete((value, failure) -> admit(1));
    }

    private synchronized void admit(int ended) {
        running -= ended;
        while (running < window.size() && !waiting.isEmpty()) {
            running++;
            waiting.remove().complete(true);
        }
    }
}
