package dev.casty.runtime.actor.host;

import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.dispatch.Task;
import dev.casty.runtime.dispatch.WorkerPool;
import dev.casty.runtime.time.BackgroundLoop;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import dev.casty.runtime.time.ThreadScheduler;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The runtime's sources of nondeterminism: time, threads and randomness. Production and simulation differ only in
 * these.
 *
 * @param scheduler runs delayed tasks
 * @param dispatcher runs actors
 * @param callbacks runs user callbacks and event subscribers
 */
public record Platform(
        Clock clock, Scheduler scheduler, Dispatcher dispatcher, Executor callbacks, RandomGenerator random) {

    /** Returns the production platform, with this many workers. */
    public static Platform production(String system, int workers) {
        var pool = new WorkerPool(system, workers);
        RandomGenerator random = () -> ThreadLocalRandom.current().nextLong(); // of the calling thread
        return new Platform(System::nanoTime, new ThreadScheduler(system), pool, pool::executeCallback, random);
    }

    /** Whether this is the production platform and not a simulation. */
    public boolean isProduction() {
        return dispatcher instanceof WorkerPool;
    }

    /** Returns a loop whose step may block and run user code: on a thread in production, and as tasks in a simulation. */
    public BackgroundLoop loop(String name, LongSupplier step) {
        var loop = new BackgroundLoop(name, step);
        if (isProduction()) {
            loop.ignoreInterrupts();
        } else {
            loop.simulate(task -> dispatcher.executeLater(new NamedTask(name, task)), scheduler);
        }
        return loop;
    }

    /** Stops the threads after a failed startup. A system that has started does this itself when it closes. */
    public void shutdown() {
        scheduler.shutdown();
        dispatcher.shutdown();
    }

    private record NamedTask(String name, Runnable task) implements Task {
        @Override
        public void run() {
            task.run();
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
