package dev.casty.runtime.operations;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** An asynchronous task that runs once at a time. All requests during one run share the next run. Thread-safe. */
final class SerialTask {
    private final AsyncSteps steps;
    private final Supplier<CompletableFuture<Boolean>> task;
    private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(true);
    private boolean isQueued;

    SerialTask(AsyncSteps steps, Supplier<CompletableFuture<Boolean>> task) {
        this.steps = steps;
        this.task = task;
    }

    /** Returns the outcome of a run that starts after this call. */
    synchronized CompletableFuture<Boolean> request() {
        if (!isQueued) {
            isQueued = true;
            last = steps.detach(last.exceptionally(reported -> false), _ -> run());
        }
        return last.copy();
    }

    private CompletableFuture<Boolean> run() {
        synchronized (this) {
            isQueued = false;
        }
        return task.get();
    }
}
