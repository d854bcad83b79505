package dev.casty.benchmarks.replicas;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;

/** Platform threads that keep asking random replicated actors, and count each actor's acknowledged changes. */
final class AskLoad {
    private static final int THREADS = 4;
    private static final long POLL_MILLIS = 3_000;

    private final List<GuardRef> guards = new ArrayList<>();
    private final AtomicIntegerArray acknowledged;
    private final AtomicLong longestNanos = new AtomicLong();
    private final AtomicInteger failed = new AtomicInteger();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopped;

    /** Creates the actors and asks each of them once. */
    AskLoad(ClusterSystem node, int actors) {
        acknowledged = new AtomicIntegerArray(actors);
        for (int each = 0; each < actors; each++) {
            guards.add(node.actor("guard-" + each, GuardRef.spec().scope(ClusterScope.replicas(3))));
            ask(each);
        }
        takeWorst();
    }

    /**
     * The worst results during a period.
     *
     * @param longestMillis the latency of the slowest ask
     * @param failed the number of asks that got no reply
     */
    record Worst(double longestMillis, int failed) {}

    void start() {
        for (int each = 0; each < THREADS; each++) {
            threads.add(Thread.ofPlatform().start(() -> {
                while (!stopped) {
                    ask(ThreadLocalRandom.current().nextInt(guards.size()));
                }
            }));
        }
    }

    private String ask(int guard) {
        long startNanos = System.nanoTime();
        try {
            var where = guards.get(guard).ask(new Guard.Pass());
            acknowledged.incrementAndGet(guard);
            return where;
        } catch (AskException e) {
            System.out.println(e);
            failed.incrementAndGet();
            return "";
        } finally {
            longestNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::max);
        }
    }

    /** Returns the worst results since the previous call, and resets them. */
    Worst takeWorst() {
        return new Worst(longestNanos.getAndSet(0) / 1e6, failed.getAndSet(0));
    }

    /** Waits until the fraction of actors on a node stops changing, and returns it. */
    double settledShare(String nodeId) throws InterruptedException {
        long before = -1;
        for (long now = 0; now != before || now == 0; ) {
            Thread.sleep(POLL_MILLIS);
            before = now;
            now = 0;
            for (int each = 0; each < guards.size(); each++) {
                now += ask(each).equals(nodeId) ? 1 : 0;
            }
        }
        return before / (double) guards.size();
    }

    /** Stops the threads and returns the number of acknowledged changes that were lost. */
    long stopAndCountLost() throws InterruptedException {
        stopped = true;
        for (var each : threads) {
            each.join();
        }
        long missing = 0;
        for (int each = 0; each < guards.size(); each++) {
            missing += Math.max(0, acknowledged.get(each) - guards.get(each).ask(new Guard.Count()));
        }
        return missing;
    }
}
