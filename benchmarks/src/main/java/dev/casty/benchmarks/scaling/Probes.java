package dev.casty.benchmarks.scaling;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Callers that keep changing random actors, with the default ask timeout, while shards move. */
final class Probes {
    private static final int CALLERS = 16;
    private static final long PAUSE_NANOS = 20_000_000;

    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final LongAccumulator longestNanos = new LongAccumulator(Math::max, 0);
    private final List<Thread> callers;
    private volatile boolean stopped;

    record Totals(long acknowledged, long failed, long longestNanos) {}

    Probes(ActorSystem system, int actors) {
        callers = Stream.generate(() -> Thread.startVirtualThread(() -> call(system, actors)))
                .limit(CALLERS)
                .toList();
    }

    private void call(ActorSystem system, int actors) {
        while (!stopped) {
            long start = System.nanoTime();
            try {
                TabRef.of(system, ThreadLocalRandom.current().nextInt(actors)).ask(new Tab.Add(1));
                acknowledged.incrementAndGet();
            } catch (AskException e) {
                if (failed.getAndIncrement() == 0) {
                    System.out.println("first failed ask: " + e);
                }
            }
            longestNanos.accumulate(System.nanoTime() - start);
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    Totals stop() throws InterruptedException {
        stopped = true;
        for (var each : callers) {
            each.join();
        }
        return new Totals(acknowledged.get(), failed.get(), longestNanos.get());
    }
}
