package dev.casty.testkit.scheduler;

import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.dispatch.Task;
import dev.casty.testkit.lookup.MessageNames;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** A thread controlled by the {@link SimulationScheduler}, which runs only while it holds the baton. */
public final class SimulatedThread extends Runner {
    private final SimulationScheduler scheduler;
    private final Semaphore baton = new Semaphore(0);
    private Thread thread;

    /** The process of the current or most recent step. */
    @Nullable
    SimulatedProcess process;

    /** The parking state: whether the thread was unparked, the sequence number of that unpark, and its deadline. */
    boolean permit;

    long sequence;
    long deadline;

    private SimulatedThread(SimulationScheduler scheduler, Thread thread) {
        this.scheduler = scheduler;
        this.thread = thread;
    }

    /** Wraps the test's own thread. */
    static SimulatedThread ofDriver(SimulationScheduler scheduler, Thread thread) {
        return new SimulatedThread(scheduler, thread);
    }

    /**
     * Starts a worker thread, which waits for the baton. The JDK keeps a virtual thread reachable until it ends, unless an
     * executor started it. A handler that is blocked in a crashed process never ends, and would retain the simulation.
     */
    static SimulatedThread ofWorker(SimulationScheduler scheduler) {
        var simulated = new SimulatedThread(scheduler, Thread.currentThread());
        var executor = Executors.newThreadPerTaskExecutor(simulated::moveToNewThread);
        executor.execute(simulated::workerLoop);
        executor.shutdown();
        return simulated;
    }

    private Thread moveToNewThread(Runnable task) {
        moveTo(Thread.ofVirtual().name("simulated").unstarted(task));
        return thread;
    }

    private void workerLoop() {
        bind();
        while (true) {
            awaitBaton();
            if (scheduler.hasEnded()) {
                return;
            }
            scheduler.runSteps(this);
        }
    }

    /** Runs an actor's turn or a callback. */
    void runStep(EventQueue.Step step) {
        process = step.process();
        if (process != null && process.isKilled()) {
            return;
        }
        if (process != null) {
            thread.setContextClassLoader(process.loader());
        }
        try {
            if (step.work() instanceof Task task) {
                run(task);
            } else {
                ((Runnable) step.work()).run();
            }
        } catch (Throwable e) {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        } finally {
            Thread.interrupted();
        }
    }

    void giveBaton() {
        baton.release();
    }

    /** Ignores interrupts, which are meant for the handler that checks the flag. */
    void awaitBaton() {
        baton.acquireUninterruptibly();
    }

    /** Returns false, with the interrupt flag set, if the thread is interrupted before it gets the baton. */
    boolean awaitBatonUnlessInterrupted() {
        try {
            baton.acquire();
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public boolean shouldYield() {
        return false;
    }

    @Nullable
    Task currentWork() {
        return task();
    }

    /** Describes the running actor and its message, or returns an empty string. Safe to call from any thread. */
    public String describeWork() {
        var work = task();
        if (work == null) {
            return "";
        }
        var message = work.current();
        return work + (message == null ? "" : " for " + MessageNames.of(message));
    }

    public Thread thread() {
        return thread;
    }

    /** Rebinds the driver when the test continues on another thread. */
    void moveTo(Thread other) {
        thread = other;
    }
}
