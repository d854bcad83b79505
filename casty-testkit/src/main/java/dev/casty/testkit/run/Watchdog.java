package dev.casty.testkit.run;

import dev.casty.testkit.scheduler.StallError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a stalled run while a method runs on JUnit's thread. Unlike {@link MonitoredTestRunner}, it can only interrupt that
 * thread, so it logs the diagnosis if the thread doesn't react.
 */
public final class Watchdog {
    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

    /** Runs on the JDK's shared timer thread, which a handler that occupies every carrier thread can't starve. */
    private static final Executor NEXT_CHECK =
            CompletableFuture.delayedExecutor(StallDetector.CHECK_MILLIS, TimeUnit.MILLISECONDS, Runnable::run);

    /** The threads that must not block in real time. */
    public enum Scope {
        ACTORS,
        CALLER_AND_ACTORS
    }

    private final Thread caller = Thread.currentThread();
    private final Scope scope;
    /** Null once stopped, so that a pending check doesn't retain the simulation. */
    private @Nullable SimulationRun run;

    private @Nullable StallDetector detector;
    private @Nullable StallError stall;

    private Watchdog(SimulationRun run, Scope scope) {
        this.run = run;
        this.scope = scope;
    }

    /** Watches the run until the current thread calls {@link #stop}. */
    public static Watchdog start(SimulationRun run, Scope scope) {
        var watchdog = new Watchdog(run, scope);
        NEXT_CHECK.execute(watchdog::check);
        return watchdog;
    }

    private synchronized void check() {
        if (run == null || (stall == null && run.isAbandoned())) {
            return;
        }
        if (stall != null) {
            LOG.error(
                    "The test on thread '{}' has stalled and doesn't react to an interrupt, so it may never end."
                            + " @Timeout(threadMode = SEPARATE_THREAD) would end it. {}",
                    caller.getName(),
                    stall.getMessage());
            return;
        }
        try {
            checkProgress(run);
        } catch (StallError e) {
            stall = e;
        }
        NEXT_CHECK.execute(this::check);
    }

    private void checkProgress(SimulationRun watched) {
        var scheduler = watched.scheduler();
        boolean isCallersTurn = scheduler == null || scheduler.holder().thread() == caller;
        if (isCallersTurn && scope == Scope.ACTORS) {
            detector = null;
        } else if (detector == null) {
            detector = new StallDetector(watched, caller);
        } else {
            detector.check();
        }
    }

    public synchronized void stop() {
        run = null;
        detector = null;
        if (stall != null) {
            Thread.interrupted(); // The interrupt was meant for the method that has just ended.
        }
    }
}
