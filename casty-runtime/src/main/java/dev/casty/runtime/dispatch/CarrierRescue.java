package dev.casty.runtime.dispatch;

import java.lang.management.ManagementFactory;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.slf4j.LoggerFactory;

/**
 * Ends a deadlock of the JDK's virtual thread scheduler, by giving it another carrier thread for a moment.
 *
 * <p>A virtual thread is pinned to its carrier while it loads or initializes a class. If pinned threads occupy all
 * carriers and wait for a lock whose holder is a virtual thread without one, none of them ever runs. Class loaders and
 * loggers have such locks, and one or two carriers are easily filled. Compensation workers don't help, because they would
 * wait for the same lock.
 *
 * <p>Used by the {@link WorkerMonitor}'s thread.
 */
final class CarrierRescue {
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int MAX_EXTRA_CARRIERS = 64;
    /** The scheduler starts a carrier only when it adds a task to a queue that is empty or has to grow. */
    private static final int TASKS_TO_SIGNAL = 1_024;

    private final Collection<Worker> workers;
    private boolean isPossible = true;
    private long lastCheck = System.nanoTime();
    private int extraCarriers;
    private boolean hasLogged;
    private volatile boolean probeRan = true;

    CarrierRescue(Collection<Worker> workers) {
        this.workers = workers;
        var _ = Scheduler.class;
    }

    /** Adds a carrier if a handler is waiting, and no virtual thread has got one since the last check. */
    void check() {
        long now = System.nanoTime();
        if (!isPossible || now - lastCheck < CHECK_NANOS) {
            return;
        }
        lastCheck = now;
        if (probeRan) {
            end();
            if (hasWaitingHandler()) {
                probe();
            }
        } else if (hasWaitingHandler() && extraCarriers < MAX_EXTRA_CARRIERS) {
            changeCarriers(Math.max(1, extraCarriers));
            for (int i = 0; i < TASKS_TO_SIGNAL; i++) {
                probe();
            }
        }
    }

    private void probe() {
        probeRan = false;
        Thread.ofVirtual().start(() -> probeRan = true);
    }

    /** Whether a check is needed even if the pool is idle. */
    boolean isActive() {
        return extraCarriers > 0;
    }

    /** Returns the extra carriers. */
    void end() {
        if (extraCarriers > 0) {
            changeCarriers(-extraCarriers);
            logOnce();
        }
    }

    /** Handlers that merely compute for a long time are left to the {@link StarvationMonitor}. */
    private boolean hasWaitingHandler() {
        for (var each : workers) {
            if (WorkerMonitor.isRunning(each.runs()) && each.thread().getState() != Thread.State.RUNNABLE) {
                return true;
            }
        }
        return false;
    }

    private void changeCarriers(int by) {
        try {
            Scheduler.changeParallelism(by);
            extraCarriers += by;
        } catch (RuntimeException | LinkageError unavailable) { // a runtime image may lack the module jdk.management
            isPossible = false;
        }
    }

    /** Only afterward, because the logger's lock may be the one in question. */
    private void logOnce() {
        if (!hasLogged) {
            hasLogged = true;
            LoggerFactory.getLogger(CarrierRescue.class)
                    .info("Virtual threads got no carrier while a handler was waiting, so the JDK's scheduler"
                            + " was given more for a moment. This is not logged again");
        }
    }

    /** Has the references to the optional module. It is loaded in advance, because the class loader may be blocked later. */
    private static final class Scheduler {
        static synchronized void changeParallelism(int by) {
            var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            scheduler.setParallelism(scheduler.getParallelism() + by);
        }
    }
}
