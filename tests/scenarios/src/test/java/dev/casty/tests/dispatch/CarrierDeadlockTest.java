package dev.casty.tests.dispatch;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.depth.Jvm;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Handlers that load classes and contend for a monitor finish, even if the JVM has a single carrier thread. */
class CarrierDeadlockTest {
    private static final Object MONITOR = new Object();

    /** A virtual thread is pinned while it initializes a class. */
    private static final class Initialized {
        static {
            enter();
        }

        static void load() {}
    }

    @Actor
    @Prefix("TaskRunner")
    static final class TaskRunner {
        record Run(Runnable task) {}

        @On
        void run(Run order) {
            order.task().run();
        }
    }

    private static void enter() {
        synchronized (MONITOR) {
            MONITOR.notifyAll();
        }
    }

    @Test
    @Slow
    void aLockWhoseHolderHasNoCarrierBlocksNothingForGood() throws IOException, InterruptedException {
        Jvm.of(CarrierDeadlockTest.class, "-Djdk.virtualThreadScheduler.parallelism=1")
                .run()
                .requireSuccess();
    }

    public static void main(String[] args) {
        Thread.currentThread()
                .setUncaughtExceptionHandler(
                        (thread, failure) -> Runtime.getRuntime().halt(1));
        try (var system = ActorSystem.builder()
                .workers(2)
                .askTimeout(Duration.ofSeconds(30))
                .build()) {
            var release = new CompletableFuture<Boolean>();
            var holder = block(system, () -> {
                synchronized (MONITOR) {
                    release.join();
                }
            });
            var loader = block(system, () -> Initialized.load());
            release.complete(true);
            CompletableFuture.allOf(holder, loader)
                    .whenComplete((_, failure) -> Runtime.getRuntime().halt(failure == null ? 0 : 1))
                    .join();
        }
    }

    /** Runs a task in a handler, and returns when that is waiting. */
    private static CompletableFuture<?> block(ActorSystem system, Runnable task) {
        var thread = new AtomicReference<Thread>();
        var done = system.actor(TaskRunnerRef.spec()).askAsync(new TaskRunner.Run(() -> {
            thread.set(Thread.currentThread());
            task.run();
        }));
        while (thread.get() == null || thread.get().getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }
        return done;
    }
}
