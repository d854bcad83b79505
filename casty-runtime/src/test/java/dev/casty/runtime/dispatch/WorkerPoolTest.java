package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(600)
@Slow
class WorkerPoolTest {
    private static final int WORKERS = 2;
    private static final int SEARCHES = Depth.scaled(5_000);
    /**
     * The limit for operations that normally take a millisecond or two. It is shorter than most handlers here block.
     */
    private static final Duration SOON = Duration.ofSeconds(20);

    private String name;
    private WorkerPool pool;

    @BeforeEach
    void start(TestInfo test) {
        name = "pool-" + test.getDisplayName().hashCode();
        pool = new WorkerPool(name, WORKERS);
    }

    @AfterEach
    void shutdown() {
        pool.interruptRunning();
        pool.shutdown();
    }

    // ---- waiting

    /** A spinning virtual thread would withhold its carrier from the actor that has to reply. */
    @Test
    void aVirtualThreadPollsOnlyAFewTimesBeforeItParks() throws InterruptedException {
        var maxPolls = new AtomicInteger();
        Thread.ofVirtual()
                .start(() -> {
                    for (int i = 0; i < 1_000; i++) {
                        var polls = new AtomicInteger();
                        // Ensures that a worker is searching, in this iteration or the next.
                        pool.execute(() -> {});
                        pool.awaitBriefly(() -> polls.incrementAndGet() < 0);
                        maxPolls.accumulateAndGet(polls.get(), Math::max);
                    }
                })
                .join();

        assertThat(maxPolls.get()).isBetween(2, 10);
    }

    /** No worker is searching while the receiver's worker notifies listeners of the previous message. */
    @Test
    void aPlatformThreadSpinsWithoutASearchingWorkerUntilThatProvesUseless() {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> pool.isIdle()
                        && pool.threads().all().stream()
                                .allMatch(worker -> worker.thread().getState() == Thread.State.WAITING));

        assertThat(Stream.generate(() -> awaitsPolls(50)).limit(100)).containsOnly(true);
        for (int i = 0; i < 10; i++) {
            pool.awaitBriefly(() -> false);
        }

        assertThat(Stream.generate(() -> awaitsPolls(50)).limit(100))
                .startsWith(false)
                .endsWith(true, true);
    }

    private boolean awaitsPolls(int count) {
        var polls = new AtomicInteger();
        return pool.awaitBriefly(() -> polls.incrementAndGet() >= count);
    }

    @Test
    void aCallbackOvertakesTheTasksThatAreWaiting() {
        var withoutWorkers = new WorkerPool(name, 0);
        try {
            withoutWorkers.execute(() -> {});
            withoutWorkers.executeCallback(() -> {});

            assertThat(withoutWorkers.pollShared()).isInstanceOf(CallbackBatch.class);
        } finally {
            withoutWorkers.shutdown();
        }
    }

    // ---- every task runs once

    @Test
    void everyTaskFromOutsideRunsOnce() throws InterruptedException {
        int senders = 4;
        int each = 50_000;
        var runs = new AtomicIntegerArray(senders * each);
        var left = new CountDownLatch(senders * each);
        var threads = new ArrayList<Thread>();
        for (int sender = 0; sender < senders; sender++) {
            int first = sender * each;
            threads.add(Thread.ofPlatform().start(() -> {
                for (int i = first; i < first + each; i++) {
                    int number = i;
                    pool.execute(() -> {
                        runs.incrementAndGet(number);
                        left.countDown();
                    });
                }
            }));
        }
        for (var thread : threads) {
            thread.join();
        }

        assertThat(left.await(1, TimeUnit.MINUTES)).isTrue();
        assertAllOne(runs);
    }

    @Test
    void everyTaskThatTasksSubmitRunsOnce() throws InterruptedException {
        int tasks = 1 << 18;
        var runs = new AtomicIntegerArray(tasks);
        var left = new CountDownLatch(tasks - 1);

        pool.execute(new Tree(1, runs, left));

        assertThat(left.await(1, TimeUnit.MINUTES)).isTrue();
        for (int number = 1; number < tasks; number++) {
            assertThat(runs.get(number)).isEqualTo(1);
        }
    }

    /** A task that submits two more, one handed off and one queued, until the numbers run out. */
    private final class Tree implements Task {
        private final int number;
        private final AtomicIntegerArray runs;
        private final CountDownLatch left;

        Tree(int number, AtomicIntegerArray runs, CountDownLatch left) {
            this.number = number;
            this.runs = runs;
            this.left = left;
        }

        @Override
        public void run() {
            runs.incrementAndGet(number);
            left.countDown();
            if (2 * number + 1 < runs.length()) {
                pool.execute(new Tree(2 * number, runs, left));
                pool.executeLater(new Tree(2 * number + 1, runs, left));
            }
        }
    }

    private static void assertAllOne(AtomicIntegerArray runs) {
        for (int number = 0; number < runs.length(); number++) {
            assertThat(runs.get(number)).as("runs of task %d", number).isEqualTo(1);
        }
    }

    @Test
    void aTaskThatThrowsDoesNotKillItsWorker() {
        for (int i = 0; i < 2 * WORKERS; i++) {
            pool.execute(() -> {
                Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
                    throw new IllegalStateException("the handler throws, too");
                });
                throw new StackOverflowError("on purpose");
            });
        }

        assertBothWorkersRun();
        assertRunsSoon();
    }

    /** An application in an executable jar finds its services only through that class loader. */
    @Test
    void everyTaskGetsTheClassLoaderOfThePoolsCreator() throws InterruptedException {
        var own = new ClassLoader(getClass().getClassLoader()) {};
        var before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(own);
        var other = new WorkerPool("loader", 1);
        Thread.currentThread().setContextClassLoader(before);
        var seen = new LinkedBlockingQueue<ClassLoader>();

        for (int i = 0; i < 2; i++) {
            other.execute(() -> {
                seen.add(Thread.currentThread().getContextClassLoader());
                Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
            });
        }
        other.executeCallback(() -> seen.add(Thread.currentThread().getContextClassLoader()));

        for (int i = 0; i < 3; i++) {
            assertThat(seen.poll(1, TimeUnit.MINUTES)).isSameAs(own);
        }
        other.shutdown();
    }

    // ---- order

    /** With one worker, because an idle one may steal the deferred task and run it first. */
    @Test
    void aTaskThatATaskSubmitsRunsBeforeOneThatItHasDeferred() throws InterruptedException {
        pool.shutdown();
        pool = new WorkerPool(name, 1);
        var order = new LinkedBlockingQueue<String>();
        // Linking a lambda inside the task can take so long that the pool replaces the worker.
        Task later = () -> order.add("later");
        Task next = () -> order.add("next");

        pool.execute(() -> {
            pool.executeLater(later);
            pool.execute(next);
        });

        assertThat(order.poll(1, TimeUnit.MINUTES)).isEqualTo("next");
        assertThat(order.poll(1, TimeUnit.MINUTES)).isEqualTo("later");
    }

    @Test
    void endlessHandOffsDoNotStarveOtherTasks() throws InterruptedException {
        var stop = new AtomicInteger();
        for (int i = 0; i < WORKERS; i++) {
            pool.execute(new Endless(stop));
        }

        var left = new CountDownLatch(100);
        for (int i = 0; i < 100; i++) {
            pool.execute(left::countDown);
        }

        assertThat(left.await(1, TimeUnit.MINUTES)).isTrue();
        stop.set(1);
    }

    /**
     * A producer wakes no worker while one is searching, so a searcher that is detached must pass the wake-up on. This
     * test creates a detached worker that searches repeatedly.
     */
    @Test
    void aTaskAddedWhileADetachedWorkerEndsItsSearchIsNotLost() throws InterruptedException {
        var detached = new Worker(pool, "detached", WorkerPoolTest.class.getClassLoader(), false);
        detached.detach();
        for (int round = 0; round < SEARCHES; round++) {
            await().atMost(Duration.ofMinutes(1))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofNanos(1_000))
                    .until(pool::isIdle);
            var ran = new CountDownLatch(1);
            int delay = round % 200;
            var adder = Thread.ofVirtual().start(() -> {
                for (int i = 0; i < delay; i++) {
                    Thread.onSpinWait();
                }
                pool.execute(ran::countDown);
            });

            var found = pool.search(detached);
            if (found != null) {
                found.run();
            }

            assertThat(ran.await(1, TimeUnit.MINUTES)).as("round %d", round).isTrue();
            adder.join();
        }
    }

    /** A task that hands off to itself until it is stopped. */
    private final class Endless implements Task {
        private final AtomicInteger stop;

        Endless(AtomicInteger stop) {
            this.stop = stop;
        }

        @Override
        public void run() {
            if (stop.get() == 0) {
                pool.execute(this);
            }
        }
    }

    // ---- blocking

    static Stream<Wait> waits() {
        return Stream.of(
                new Wait("Thread.sleep", pool -> Thread.sleep(60_000)),
                new Wait("LockSupport.park", pool -> LockSupport.park()),
                new Wait("Object.wait", pool -> {
                    var monitor = new Object();
                    synchronized (monitor) {
                        monitor.wait();
                    }
                }),
                new Wait("an empty queue", pool -> new LinkedBlockingQueue<>().take()),
                new Wait("a silent socket", WorkerPoolTest::readNothing),
                new Wait("a taken lock", WorkerPoolTest::enterTakenMonitor),
                new Wait("dispatcher.park", pool -> pool.park(TimeUnit.MINUTES.toNanos(1))));
    }

    /** A way to block until an interrupt or the end of the JVM. */
    record Wait(String name, Body body) {
        interface Body {
            void run(WorkerPool pool) throws InterruptedException, IOException;
        }

        void run(WorkerPool pool) {
            try {
                body.run(pool);
            } catch (InterruptedException | IOException _) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static void readNothing(WorkerPool pool) throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var client = new Socket(server.getInetAddress(), server.getLocalPort())) {
            client.getInputStream().read();
        }
    }

    private static void enterTakenMonitor(WorkerPool pool) throws InterruptedException {
        var monitor = new Object();
        var taken = new CountDownLatch(1);
        Thread.ofPlatform().daemon().start(() -> {
            synchronized (monitor) {
                taken.countDown();
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(2));
            }
        });
        taken.await();
        synchronized (monitor) {
            Thread.onSpinWait();
        }
    }

    @ParameterizedTest
    @MethodSource("waits")
    void tasksQueuedBehindABlockedHandlerRunSoon(Wait wait) throws InterruptedException {
        // More blocking tasks than workers, each with tasks handed off and queued behind it.
        int waiting = 3 * WORKERS;
        var behind = new CountDownLatch(2 * waiting);
        var begun = new CountDownLatch(waiting);
        for (int i = 0; i < waiting; i++) {
            pool.execute(() -> {
                pool.executeLater(behind::countDown);
                pool.execute(behind::countDown);
                begun.countDown();
                wait.run(pool);
            });
        }

        long before = System.nanoTime();
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(behind.await(SOON.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
        System.out.printf("behind %d x %s: %.1f ms%n", waiting, wait, (System.nanoTime() - before) / 1e6);
        assertRunsSoon();
    }

    @Test
    void tenThousandBlockingTasksDoNotDelayOthers() throws InterruptedException {
        int blocked = 10_000;
        var begun = new CountDownLatch(blocked);
        var ended = new CountDownLatch(blocked);
        long before = System.nanoTime();
        for (int i = 0; i < blocked; i++) {
            pool.execute(() -> {
                begun.countDown();
                sleep(1_000);
                ended.countDown();
            });
        }
        var behind = new CountDownLatch(1);
        pool.execute(behind::countDown);
        assertThat(behind.await(1, TimeUnit.MINUTES)).isTrue();
        long queued = System.nanoTime() - before;
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
        long all = System.nanoTime() - before;
        long meanwhile = latencyNanos();
        assertThat(ended.await(1, TimeUnit.MINUTES)).isTrue();
        System.out.printf(
                "%,d blocked: a task behind them after %d ms, all begun after %d ms, a task then %.1f ms, all ended %d"
                        + " ms%n",
                blocked,
                queued / 1_000_000,
                all / 1_000_000,
                meanwhile / 1e6,
                (System.nanoTime() - before) / 1_000_000);

        assertThat(Duration.ofNanos(meanwhile)).isLessThan(SOON);
        // In sequence they would take hours.
        assertThat(Duration.ofNanos(all)).isLessThan(Duration.ofMinutes(1));
    }

    @Test
    void tasksQueuedBehindAComputationRunElsewhere() throws InterruptedException {
        var behind = new CountDownLatch(20);
        var begun = new CountDownLatch(1);
        pool.execute(() -> {
            for (int i = 0; i < 10; i++) {
                pool.executeLater(behind::countDown);
                pool.execute(behind::countDown);
            }
            begun.countDown();
            while (behind.getCount() > 0 && !Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
        });

        begun.await();
        long before = System.nanoTime();
        assertThat(behind.await(SOON.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
        System.out.printf("behind a busy loop: %.1f ms%n", (System.nanoTime() - before) / 1e6);
    }

    @Test
    void pausedStealingResumesWhenATaskComputes() throws InterruptedException {
        var left = new CountDownLatch(1);
        var begun = new CountDownLatch(1);
        pool.execute(() -> {
            for (int position = 0; position < WORKERS; position++) {
                for (int steals = 0; steals < 100; steals++) {
                    StealThrottleTest.wastedSteal(pool.activeAt(position).stealThrottle());
                }
            }
            pool.execute(left::countDown);
            pool.execute(() -> {});
            begun.countDown();
            while (left.getCount() > 0 && !Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
        });

        begun.await();
        assertThat(left.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void theApplicationsVirtualThreadsRunWhileWorkersAreSaturated() throws InterruptedException {
        var stop = new AtomicInteger();
        for (int i = 0; i < 2 * Runtime.getRuntime().availableProcessors(); i++) {
            pool.execute(new Endless(stop));
        }

        var ran = new CountDownLatch(1);
        long before = System.nanoTime();
        Thread.ofVirtual().start(ran::countDown);
        boolean inTime = ran.await(1, TimeUnit.MINUTES);
        System.out.printf("a virtual thread beside busy workers: %.1f ms%n", (System.nanoTime() - before) / 1e6);
        stop.set(1);

        assertThat(inTime).isTrue();
    }

    // ---- workers

    @Test
    void aDetachedWorkerIsReused() throws InterruptedException {
        var workers = ConcurrentHashMap.<String>newKeySet();
        for (int i = 0; i < 200; i++) {
            var done = new CountDownLatch(1);
            pool.execute(() -> {
                workers.add(Thread.currentThread().getName());
                pool.park(1);
                pool.park(TimeUnit.MICROSECONDS.toNanos(100));
                done.countDown();
            });
            done.await();
        }

        assertThat(workers).hasSizeLessThan(3 * WORKERS + 4);
    }

    @Test
    void surplusWorkersEndAfterABurstOfBlocking() throws InterruptedException {
        var threads = ConcurrentHashMap.<Thread>newKeySet();
        var ended = new CountDownLatch(1_000);
        for (int i = 0; i < 1_000; i++) {
            pool.execute(() -> {
                threads.add(Thread.currentThread());
                sleep(50);
                ended.countDown();
            });
        }
        assertThat(ended.await(1, TimeUnit.MINUTES)).isTrue();

        await().atMost(Duration.ofMinutes(1))
                .until(() -> threads.stream().filter(Thread::isAlive).count() <= 64 + WORKERS);
        assertBothWorkersRun();
    }

    /** Tasks that spin until all of them have started can finish only if each has a worker. */
    private void assertBothWorkersRun() {
        var together = new Phaser(WORKERS + 1);
        for (int i = 0; i < WORKERS; i++) {
            pool.execute(() -> {
                int phase = together.arrive();
                long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
                while (together.getPhase() == phase && System.nanoTime() < deadline) {
                    Thread.yield();
                }
            });
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> together.getArrivedParties() == WORKERS);
        together.arrive();
    }

    @Test
    void aLateInterruptNeitherReachesTheNextTaskNorCausesABusyLoop() throws InterruptedException {
        var threads = ConcurrentHashMap.<Thread>newKeySet();
        for (int i = 0; i < 20; i++) {
            var ran = new CountDownLatch(1);
            pool.execute(() -> {
                threads.add(Thread.currentThread());
                ran.countDown();
            });
            ran.await();
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> allWait(threads));

        threads.forEach(Thread::interrupt);

        await().during(Duration.ofMillis(50))
                .atMost(Duration.ofMinutes(1))
                .until(() -> allWait(threads) && threads.stream().noneMatch(Thread::isInterrupted));
        var interrupted = new LinkedBlockingQueue<Boolean>();
        pool.execute(() -> interrupted.add(Thread.currentThread().isInterrupted()));
        assertThat(interrupted.poll(1, TimeUnit.MINUTES)).isFalse();
    }

    private static boolean allWait(Set<Thread> threads) {
        return threads.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING);
    }

    // ---- shutdown

    @Test
    void runningTasksAreListedAndCanBeInterrupted() throws InterruptedException {
        var begun = new CountDownLatch(3);
        var interrupted = new CountDownLatch(3);
        Task sleeper = () -> {
            begun.countDown();
            try {
                Thread.sleep(60_000);
            } catch (InterruptedException _) {
                interrupted.countDown();
            }
        };
        for (int i = 0; i < 3; i++) {
            pool.execute(sleeper);
        }
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();

        assertThat(pool.running()).hasSize(3).containsOnly(sleeper);
        pool.interruptRunning();

        assertThat(interrupted.await(1, TimeUnit.MINUTES)).isTrue();
        await().atMost(Duration.ofMinutes(1)).until(() -> pool.running().isEmpty());
        assertThat(latencyNanos()).isLessThan(SOON.toNanos());
    }

    @Test
    void shutdownEndsAllThreads() throws InterruptedException {
        var threads = ConcurrentHashMap.<Thread>newKeySet();
        var ended = new CountDownLatch(50);
        for (int i = 0; i < 50; i++) {
            pool.execute(() -> {
                threads.add(Thread.currentThread());
                sleep(20);
                ended.countDown();
            });
        }
        assertThat(ended.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(platformThreads()).isNotEmpty();

        pool.shutdown();

        await().atMost(Duration.ofMinutes(1)).until(() -> threads.stream().noneMatch(Thread::isAlive));
        await().atMost(Duration.ofMinutes(1)).until(() -> platformThreads().isEmpty());
    }

    private List<String> platformThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(thread -> thread.startsWith(name + "-"))
                .toList();
    }

    @Test
    void tasksSubmittedAfterShutdownStillRun() throws InterruptedException {
        pool.shutdown();
        for (int i = 0; i < 100; i++) {
            assertRunsSoon();
        }
    }

    @Test
    void tasksThatResubmitAfterShutdownDoNotOverflowTheStack() {
        pool.shutdown();
        var left = new AtomicInteger(100_000);

        pool.execute(new Task() {
            @Override
            public void run() {
                if (left.decrementAndGet() > 0) {
                    pool.executeLater(this);
                }
            }
        });

        await().atMost(Duration.ofMinutes(1)).untilAtomic(left, equalTo(0));
    }

    @Test
    void tasksQueuedBehindABlockedTaskAtShutdownStillRun() throws InterruptedException {
        for (int round = 0; round < 50; round++) {
            var closing = new WorkerPool(name + "-" + round, WORKERS);
            int tasks = 20;
            var ran = new CountDownLatch(2 * tasks);
            var begun = new CountDownLatch(1);
            for (int i = 0; i < tasks; i++) {
                closing.execute(() -> {
                    begun.countDown();
                    closing.executeLater(ran::countDown);
                    closing.park(TimeUnit.MICROSECONDS.toNanos(200));
                    closing.execute(ran::countDown);
                });
            }
            begun.await();

            closing.shutdown();

            assertThat(ran.await(1, TimeUnit.MINUTES))
                    .as("round %d, left %d", round, ran.getCount())
                    .isTrue();
        }
    }

    // ---- helpers

    private void assertRunsSoon() {
        assertThat(Duration.ofNanos(latencyNanos())).isLessThan(SOON);
    }

    private long latencyNanos() {
        var ran = new CountDownLatch(1);
        long before = System.nanoTime();
        pool.execute(ran::countDown);
        try {
            assertThat(ran.await(1, TimeUnit.MINUTES)).as("a task ran").isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return System.nanoTime() - before;
    }

    private static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void compute(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() < end) {
            Thread.onSpinWait();
        }
    }
}
