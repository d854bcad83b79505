package dev.casty.benchmarks.subject;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** A closed-loop load: virtual threads that each wait for a reply before calling again. */
public final class Callers {
    public static final int COUNT = 64;

    private final List<Thread> threads = new ArrayList<>();
    private final Recorder latencyNanos = new Recorder(TimeUnit.HOURS.toNanos(1), 2);
    private final LongAdder completed = new LongAdder();
    private final AtomicLong failed = new AtomicLong();
    private final CountDownLatch ended = new CountDownLatch(1);

    /** The work of the callers. */
    public interface Load {
        /** Makes the next call of the caller with this index, or returns false to end the load. */
        boolean call(int caller) throws SQLException;
    }

    /** Starts {@value #COUNT} threads. */
    public Callers(Load load) {
        this(COUNT, load);
    }

    /** Starts the threads. */
    public Callers(int count, Load load) {
        for (int i = 0; i < count; i++) {
            int caller = i;
            threads.add(Thread.startVirtualThread(() -> run(load, caller)));
        }
    }

    private void run(Load load, int caller) {
        while (ended.getCount() > 0) {
            perform(load, caller);
        }
    }

    private void perform(Load load, int caller) {
        long startNanos = System.nanoTime();
        try {
            if (!load.call(caller)) {
                ended.countDown();
                return;
            }
            completed.increment();
        } catch (SQLException | RuntimeException e) {
            if (failed.getAndIncrement() == 0) {
                e.printStackTrace();
            }
        }
        latencyNanos.recordValue(System.nanoTime() - startNanos);
    }

    /** Blocks for this long and returns true, or returns false as soon as the load has no more calls. */
    public boolean runFor(Duration time) throws InterruptedException {
        return !ended.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Ends the load, and waits for the calls in flight. */
    public void stop() throws InterruptedException {
        ended.countDown();
        for (var thread : threads) {
            thread.join();
        }
    }

    public long completed() {
        return completed.sum();
    }

    public long failed() {
        return failed.get();
    }

    /** Returns the latencies of the calls that have ended since the previous call of this method. */
    public Histogram takeLatencyNanos() {
        return latencyNanos.getIntervalHistogram();
    }
}
