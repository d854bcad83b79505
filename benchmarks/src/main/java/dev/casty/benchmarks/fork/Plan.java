package dev.casty.benchmarks.fork;

import java.time.Duration;

/**
 * The sizes and durations of a benchmark run.
 *
 * @param forks the number of JVMs per benchmark
 * @param timing the timing of a workload benchmark
 * @param flat the timing of a flat-cost benchmark, whose iterations have a fixed size
 * @param samples the number of samples per kind of delay; p99 needs at least a few hundred
 * @param sampling the time limit for sampling one kind of delay
 * @param durable the timing of a durability benchmark; actors get a multiple of its warm-up
 * @param changes the number of changes in the disk usage benchmark
 * @param recoveredMegabytes the approximate size of the journal in the recovery benchmark, in MB
 * @param starts the number of JVM starts per program in the startup benchmark
 * @param failovers the number of failovers per kind of node failure
 * @param replicatedActors the number of replicated actors while nodes join and leave
 * @param heap the {@code -Xmx} of every fork
 * @param timeout the time after which a fork is killed and counted as hung; must be well above all other times combined
 */
public record Plan(
        int forks,
        Timing timing,
        Timing flat,
        int samples,
        Duration sampling,
        Timing durable,
        int changes,
        int recoveredMegabytes,
        int starts,
        int failovers,
        int replicatedActors,
        String heap,
        Duration timeout) {
    /** The plan for reliable results. */
    public static final Plan FULL = new Plan(
            5,
            new Timing(Duration.ofSeconds(6), 5, Duration.ofMillis(200)),
            new Timing(Duration.ofSeconds(8), 15, Duration.ofMillis(100)),
            1_000,
            Duration.ofSeconds(10),
            new Timing(Duration.ofMillis(1_200), 5, Duration.ofMillis(300)),
            1_000_000,
            128,
            20,
            100,
            10_000,
            "2g",
            Duration.ofSeconds(150));
    /** The plan for checking that the benchmarks work. */
    public static final Plan QUICK = new Plan(
            1,
            new Timing(Duration.ofMillis(600), 3, Duration.ofMillis(100)),
            new Timing(Duration.ofMillis(250), 3, Duration.ofMillis(100)),
            100,
            Duration.ofMillis(400),
            new Timing(Duration.ofMillis(150), 3, Duration.ofMillis(50)),
            100_000,
            32,
            5,
            1,
            500,
            "2g",
            Duration.ofSeconds(30));

    /** Returns a copy with a different number of forks. */
    public Plan withForks(int newForks) {
        return new Plan(
                newForks,
                timing,
                flat,
                samples,
                sampling,
                durable,
                changes,
                recoveredMegabytes,
                starts,
                failovers,
                replicatedActors,
                heap,
                timeout);
    }
}
