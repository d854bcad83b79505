package dev.casty.benchmarks.overload;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.subject.Deployment;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.postgres.PostgresJournal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Measures the capacity for one kind of request, and then overloads it. The generator and all nodes share this JVM. */
public final class OverloadFork {

    private static final long SECOND = 1_000_000_000;
    private static final long MILLISECOND = 1_000_000;

    /** The default ask timeout. A success that its caller learns of later is not counted. */
    private static final long TIMEOUT = 5 * SECOND;

    private static final int MIN_CALLERS = 32;
    private static final int MAX_CALLERS = 2_000;
    private static final int WARM_UP_SECONDS = 8;
    private static final int CAPACITY_SECONDS = 3;
    private static final int MAX_RECOVERY_SECONDS = 20;

    /** Latency is normal from the first of this many consecutive fast requests. */
    private static final int PROBES = 10;

    private final Requests requests;
    private final LongAdder successes = new LongAdder();
    private final LongAdder open = new LongAdder();

    private OverloadFork(Requests requests) {
        this.requests = requests;
    }

    /** Takes the URL, the number of nodes, the kind, the receivers, the work in microseconds, the seconds of each overload, and the factors. */
    public static void main(String[] args) throws InterruptedException {
        var fork = new OverloadFork(new Requests(
                start(args[0], Integer.parseInt(args[1])),
                Requests.Kind.valueOf(args[2]),
                Requests.Receivers.valueOf(args[3]),
                Long.parseLong(args[4]) * 1_000));
        double capacity = fork.capacity();
        new Reading("capacity", capacity).print();
        long slowest =
                IntStream.range(0, PROBES).mapToLong(_ -> fork.latency()).max().orElseThrow();
        for (var each : args[6].split(",", -1)) {
            int factor = Integer.parseInt(each);
            fork.openLoad(factor, capacity, Integer.parseInt(args[5]));
            new Reading("recovery-" + factor, fork.secondsUntilLatencyIsBelow(2 * slowest + 20 * MILLISECOND, capacity))
                    .print();
            fork.drain();
        }
        Runtime.getRuntime().halt(0);
    }

    private static List<ActorSystem> start(String url, int nodes) {
        if (nodes == 1) {
            return List.of(
                    ActorSystem.builder().journal(PostgresJournal.at(url)).build());
        }
        return IntStream.range(0, nodes)
                .<ActorSystem>mapToObj(_ -> ClusterSystem.start(ClusterConfig.lan()
                        .bindHost(Deployment.HOST)
                        .port(0)
                        .lease(Deployment.MAX_PAUSE)
                        .quorumTimeout(Deployment.MAX_PAUSE)
                        .journal(PostgresJournal.at(url))
                        .build()))
                .toList();
    }

    private void request(Runnable whenDone) {
        open.increment();
        long sent = System.nanoTime();
        var _ = requests.start().thenAccept(hasSucceeded -> {
            successes.add(hasSucceeded && System.nanoTime() - sent < TIMEOUT ? 1 : 0);
            open.decrement();
            whenDone.run();
        });
    }

    /** Returns the successes per second of callers that wait for their replies. Their number grows until each waits for a second. */
    private double capacity() throws InterruptedException {
        int count = MIN_CALLERS;
        var callers = new Semaphore(count);
        for (int second = 0; second < WARM_UP_SECONDS; second++) {
            int more = Math.clamp((long) keepBusy(callers, 1), count, MAX_CALLERS) - count;
            callers.release(more);
            count += more;
        }
        double perSecond = keepBusy(callers, CAPACITY_SECONDS);
        callers.acquire(count);
        return perSecond;
    }

    private double keepBusy(Semaphore callers, int seconds) throws InterruptedException {
        long before = successes.sum();
        long start = System.nanoTime();
        while (secondsSince(start) < seconds) {
            callers.acquire();
            request(callers::release);
        }
        return (successes.sum() - before) / secondsSince(start);
    }

    /** The first timeout's worth of any overload succeeds, so the second half is reported separately. */
    private void openLoad(int factor, double capacity, int seconds) {
        long before = successes.sum();
        long start = System.nanoTime();
        long sent = offer(factor * capacity, seconds / 2.0);
        long halfway = successes.sum();
        long credits = Purse.CREDITS.sum();
        long middle = System.nanoTime();
        sent += offer(factor * capacity, seconds / 2.0);
        new Reading("useful-" + factor, (double) (successes.sum() - halfway) / (Purse.CREDITS.sum() - credits)).print();
        new Reading("offered-" + factor, sent / secondsSince(start) / capacity).print();
        new Reading("whole-" + factor, (successes.sum() - before) / secondsSince(start) / capacity).print();
        new Reading("late-" + factor, (successes.sum() - halfway) / secondsSince(middle) / capacity).print();
    }

    /** Returns the number of requests, which falls short of the rate if this thread can't keep up. */
    private long offer(double perSecond, double seconds) {
        long start = System.nanoTime();
        long sent = 0;
        for (double elapsed = 0; elapsed < seconds; elapsed = secondsSince(start)) {
            if (sent < elapsed * perSecond) {
                request(() -> {});
                sent++;
            } else {
                LockSupport.parkNanos(MILLISECOND);
            }
        }
        return sent;
    }

    /** The probes take at most a fifth of the capacity. */
    private double secondsUntilLatencyIsBelow(long nanos, double capacity) {
        long start = System.nanoTime();
        var probes = new ArrayList<CompletableFuture<Boolean>>();
        var sentAt = new ArrayList<Double>();
        while (secondsSince(start) < MAX_RECOVERY_SECONDS) {
            long sent = System.nanoTime();
            sentAt.add(secondsSince(start));
            probes.add(requests.start().thenApply(hasSucceeded -> hasSucceeded && System.nanoTime() - sent < nanos));
            LockSupport.parkNanos(Math.clamp((long) (5 * SECOND / capacity), 50 * MILLISECOND, SECOND));
            int first = Collections.indexOfSubList(
                    probes.stream().map(each -> each.getNow(false)).toList(), Collections.nCopies(PROBES, true));
            if (first >= 0) {
                return sentAt.get(first);
            }
        }
        return Double.POSITIVE_INFINITY;
    }

    private long latency() {
        long start = System.nanoTime();
        requests.start().join();
        return System.nanoTime() - start;
    }

    private void drain() throws InterruptedException {
        while (open.sum() > 0) {
            Thread.sleep(10);
        }
    }

    private static double secondsSince(long nanos) {
        return (double) (System.nanoTime() - nanos) / SECOND;
    }
}
