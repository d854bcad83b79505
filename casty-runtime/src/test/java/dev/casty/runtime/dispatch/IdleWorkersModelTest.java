package dev.casty.runtime.dispatch;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Test;

/**
 * Model-checks two producers of one task each against workers that park when idle. If a wake-up is lost, Lincheck
 * reports the interleaving.
 */
@Slow
class IdleWorkersModelTest {
    private static final int INVOCATIONS = Depth.scaled(200);

    private final ConcurrentLinkedQueue<String> tasks = new ConcurrentLinkedQueue<>();
    private final List<FakeWorker> workers = new ArrayList<>();
    private final IdleWorkers wakeUps = new IdleWorkers(() -> !tasks.isEmpty(), this::wakeAny);

    private boolean wakeAny() {
        for (var worker : workers) {
            if (worker.wakeFromIdle()) {
                LockSupport.unpark(worker.thread);
                return true;
            }
        }
        return false;
    }

    private void add() {
        tasks.add("task");
        wakeUps.signal();
    }

    /** A worker that ends after a given number of tasks. */
    private final class FakeWorker implements IdleWorkers.Parkable {
        private final AtomicBoolean idle = new AtomicBoolean();
        private final Thread thread;

        FakeWorker(int tasks) {
            thread = new Thread(() -> {
                for (int i = 0; i < tasks; i++) {
                    findTask();
                }
            });
        }

        private void findTask() {
            wakeUps.beginSearch();
            while (tasks.poll() == null) {
                wakeUps.sleep(this);
            }
            wakeUps.endSearch();
        }

        @Override
        public boolean markIdle() {
            return idle.compareAndSet(false, true);
        }

        @Override
        public boolean wakeFromIdle() {
            return idle.compareAndSet(true, false);
        }

        @Override
        public boolean parkWhileIdle() {
            while (idle.get()) {
                LockSupport.park();
            }
            return true;
        }
    }

    @Test
    void oneWorkerFindsBothTasks() {
        Lincheck.runConcurrentTest(INVOCATIONS, () -> new IdleWorkersModelTest().play(2));
    }

    @Test
    void twoWorkersFindOneTaskEach() {
        Lincheck.runConcurrentTest(INVOCATIONS, () -> new IdleWorkersModelTest().play(1, 1));
    }

    private void play(int... tasksOfWorkers) {
        for (int each : tasksOfWorkers) {
            workers.add(new FakeWorker(each));
        }
        var threads = new ArrayList<>(List.of(new Thread(this::add), new Thread(this::add)));
        workers.forEach(each -> threads.add(each.thread));
        threads.forEach(Thread::start);
        try {
            for (var thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
