package dev.casty.testkit.run;

import dev.casty.testkit.scheduler.StallError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a test on its own virtual thread while the caller checks it for stalls. A test that blocks in real time, such as
 * on a lock or a socket, might otherwise never end.
 */
public final class MonitoredTestRunner {
    private MonitoredTestRunner() {}

    @FunctionalInterface
    public interface Body {
        void run() throws Throwable;
    }

    /**
     * Runs a test with a seed that the caller chose.
     *
     * @throws AssertionError if the test throws; it names the seed, and its cause is what was thrown
     */
    public static void runWithSeed(SimulationRun run, String name, Body body) {
        try {
            runMonitored(run, name, body);
        } catch (Throwable e) {
            throw new AssertionError("seed " + run.seed() + ": " + e, e);
        }
    }

    /** Runs a test, and rethrows its exception unchanged. */
    public static void runMonitored(SimulationRun run, String name, Body body) throws Throwable {
        var done = new CompletableFuture<Void>();
        var thread = Thread.ofVirtual().name(name).unstarted(() -> {
            try {
                body.run();
                done.complete(null);
            } catch (Throwable e) {
                done.completeExceptionally(e);
            }
        });
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        thread.start();
        var detector = new StallDetector(run, thread);
        while (true) {
            try {
                done.get(StallDetector.CHECK_MILLIS, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException stillRunning) {
                detector.check();
            } catch (ExecutionException e) {
                throw e.getCause();
            } catch (InterruptedException _) {
                var failure = StallError.interrupted();
                run.abandon(failure);
                thread.interrupt();
                Thread.currentThread().interrupt();
                throw failure;
            }
        }
    }
}
