package dev.casty.benchmarks.pools;

import dev.casty.benchmarks.fork.ForkResults;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Rounds;
import dev.casty.benchmarks.page.NumberFormats;
import dev.casty.benchmarks.page.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Compares a {@code @Pool} with Pekko's pool router and a fixed thread pool, which is the baseline. Each has eight
 * workers and its own JVM, and the JVMs alternate. One thread keeps 32 requests in flight, so a latency includes the
 * time in the queue.
 *
 * <p>The optional arguments are the seconds of warm-up, the number of rounds, and the seconds of one round.
 */
public final class PoolBenchmark {
    private static final Rounds ROUNDS = new Rounds(6, 5, 2);

    private PoolBenchmark() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        var table = new Table(List.of("Jobs", "Pool", "Jobs per second", "p99 in ms", "Workers busy in %"));
        for (var mix : JobMix.values()) {
            var forks = new EnumMap<PoolKind, ForkedJvm>(PoolKind.class);
            for (var kind : PoolKind.values()) {
                forks.put(kind, fork(kind, mix));
            }
            var results = ROUNDS.withArguments(args).compare(forks);
            var baseline = Objects.requireNonNull(results.get(PoolKind.THREADS));
            results.forEach((kind, result) -> table.row(row(mix, kind, result, baseline)));
        }
        System.out.print(table);
    }

    private static ForkedJvm fork(PoolKind kind, JobMix mix) {
        return new ForkedJvm(
                ("pool-" + mix + "-" + kind).toLowerCase(Locale.ROOT),
                List.of("-Xms512m", "-Xmx512m"),
                PoolFork.class,
                List.of(kind.name(), mix.name()),
                Duration.ofMinutes(2));
    }

    private static List<String> row(JobMix mix, PoolKind kind, ForkResults result, ForkResults baseline) {
        return List.of(
                mix.title(),
                kind.title(),
                NumberFormats.compared(result.of(PoolFork.RATE), baseline.of(PoolFork.RATE), NumberFormats::rate),
                NumberFormats.compared(result.of(PoolFork.P99), baseline.of(PoolFork.P99), NumberFormats::millis),
                mix.blocks() ? NumberFormats.spread(result.of(PoolFork.BUSY), NumberFormats::digits) : "");
    }
}
