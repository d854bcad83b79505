package dev.casty.benchmarks.fairness;

import dev.casty.benchmarks.fork.Plan;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** Takes samples under load, up to a maximum count or until a time limit is reached. */
record Sampling(int samples, Duration timeLimit) {
    /** Produces one sample per call. */
    interface Source {
        long sample() throws InterruptedException;
    }

    private static final int WARM_UP = 20;
    private static final int WARM_UP_DIVISOR = 5;

    static Sampling of(Plan plan) {
        return new Sampling(plan.samples(), plan.sampling());
    }

    /** Returns the command-line arguments that pass these settings to a fork. */
    List<String> toArguments() {
        return List.of(Integer.toString(samples), timeLimit.toString());
    }

    /** Parses the last arguments of a fork's command line. */
    static Sampling parseTrailing(String... arguments) {
        int end = arguments.length;
        return new Sampling(Integer.parseInt(arguments[end - 2]), Duration.parse(arguments[end - 1]));
    }

    /** Calls the source several times to warm it up. */
    void warmUp(Source source) throws InterruptedException {
        long startNanos = System.nanoTime();
        for (int i = 0; i < WARM_UP && System.nanoTime() - startNanos < timeLimit.toNanos() / WARM_UP_DIVISOR; i++) {
            source.sample();
        }
    }

    /** Takes samples at random moments. A sample is dropped if the load had run dry before or after it. */
    Samples take(Saturation load, SplittableRandom random, Source source) throws InterruptedException {
        var taken = new Samples();
        long startNanos = System.nanoTime();
        while (taken.isEmpty() || (taken.size() < samples && System.nanoTime() - startNanos < timeLimit.toNanos())) {
            Thread.sleep(Delay.randomPause(random));
            boolean loaded = load.hasWork();
            long sample = source.sample();
            if (loaded && load.hasWork()) {
                taken.add(sample);
            }
        }
        return taken;
    }
}
