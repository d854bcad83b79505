package dev.casty.benchmarks.carts;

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
import org.jspecify.annotations.Nullable;

/** A closed-loop load: virtual threads, spread over the nodes, that each wait for a reply before calling again. */
final class Callers {
    static final int COUNT = 64;

    private final List<Thread> threads = new ArrayList<>();
    private final Recorder latencyNanos = new Recorder(TimeUnit.HOURS.toNanos(1), 2);
    private final LongAdder completed = new LongAdder();
    private final AtomicLong failed = new AtomicLong();
    private final CountDownLatch ended = new CountDownLatch(1);

    /** Selects a caller's next call, or returns null to end the load. */
    interface Source {
        CartTraffic.@Nullable Call next(CartTraffic traffic);
    }

    /** Starts the threads, dividing them among the given sets of carts. */
    Callers(List<CartNode> nodes, List<CartTraffic> traffics, Source source) {
        for (int i = 0; i < COUNT; i++) {
            var node = nodes.get(i % nodes.size());
            var traffic = traffics.get(i / nodes.size() % traffics.size());
            threads.add(Thread.startVirtualThread(() -> run(node, traffic, source)));
        }
    }

    private void run(CartNode node, CartTraffic traffic, Source source) {
        while (ended.getCount() > 0) {
            var call = source.next(traffic);
            if (call == null) {
                ended.countDown();
            } else {
                perform(node, traffic, call);
            }
        }
    }

    private void perform(CartNode node, CartTraffic traffic, CartTraffic.Call call) {
        long startNanos = System.nanoTime();
        try {
            if (call.isChange()) {
                node.add(call.cart());
            } else {
                node.count(call.cart());
            }
            traffic.acknowledge(call);
            completed.increment();
        } catch (SQLException | RuntimeException e) {
            if (failed.getAndIncrement() == 0) {
                e.printStackTrace();
            }
        }
        latencyNanos.recordValue(System.nanoTime() - startNanos);
    }

    /** Blocks for this long and returns true, or returns false as soon as the source has no more calls. */
    boolean runFor(Duration time) throws InterruptedException {
        return !ended.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Ends the load, and waits for the calls in flight. */
    void stop() throws InterruptedException {
        ended.countDown();
        for (var thread : threads) {
            thread.join();
        }
    }

    long completed() {
        return completed.sum();
    }

    long failed() {
        return failed.get();
    }

    /** Returns the latencies of the calls that have ended since the previous call of this method. */
    Histogram takeLatencyNanos() {
        return latencyNanos.getIntervalHistogram();
    }
}
