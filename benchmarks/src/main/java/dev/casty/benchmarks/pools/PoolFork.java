package dev.casty.benchmarks.pools;

import dev.casty.benchmarks.fork.ParentJvm;
import dev.casty.benchmarks.fork.Reading;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.HdrHistogram.Recorder;

/**
 * Keeps one pool loaded for each command {@code run SECONDS}. Its arguments are a {@link PoolKind} and a
 * {@link JobMix}.
 */
final class PoolFork implements ParentJvm.CommandHandler {
    static final String RATE = "rate";
    static final String P99 = "p99-nanos";
    static final String BUSY = "busy-percent";

    private static final int IN_FLIGHT = 4 * PoolKind.WORKERS;

    private final JobMix mix;
    private final Function<Job, CompletableFuture<Long>> pool;
    private final Semaphore window = new Semaphore(IN_FLIGHT);
    private final Recorder latencies = new Recorder(3);
    private final LongAdder busyNanos = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private int round;

    private PoolFork(PoolKind kind, JobMix mix) {
        this.mix = mix;
        pool = kind.start(mix);
    }

    public static void main(String[] args) {
        ParentJvm.serve(() -> new PoolFork(PoolKind.valueOf(args[0]), JobMix.valueOf(args[1])));
    }

    /** The time includes draining the window, which understates the busy share by up to 20 ms per round. */
    @Override
    public void execute(List<String> words) throws InterruptedException {
        var random = new SplittableRandom(round++); // so that all pools get the same jobs in a round
        long start = System.nanoTime();
        long end = start + TimeUnit.SECONDS.toNanos(Long.parseLong(words.get(1)));
        long now = start;
        while (now - end < 0) {
            window.acquire();
            now = System.nanoTime();
            submit(new Job(mix.nextNanos(random)), now);
        }
        window.acquire(IN_FLIGHT);
        report(System.nanoTime() - start);
        window.release(IN_FLIGHT);
    }

    private void submit(Job job, long startNanos) {
        var _ = pool.apply(job).whenComplete((nanos, failure) -> {
            if (failure == null) {
                latencies.recordValue(System.nanoTime() - startNanos);
                busyNanos.add(nanos);
            } else {
                failures.increment();
            }
            window.release();
        });
    }

    private void report(long elapsedNanos) {
        if (failures.sum() > 0) {
            throw new IllegalStateException(failures.sum() + " jobs have failed");
        }
        var histogram = latencies.getIntervalHistogram();
        new Reading(RATE, histogram.getTotalCount() * 1e9 / elapsedNanos).print();
        new Reading(P99, (double) histogram.getValueAtPercentile(99)).print();
        new Reading(BUSY, busyNanos.sumThenReset() * 100.0 / PoolKind.WORKERS / elapsedNanos).print();
    }
}
