package dev.casty.benchmarks.fairness;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Reading;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The main class of a {@link FairnessForks} fork that samples every kind of delay under one load. */
final class DelaysUnderLoad {
    /** The name of the reading for the messages per second that the load handled during sampling. */
    static final String RATE = "rate";

    private static final double NANOS = 1e9;

    private final ActorSystem system;
    private final Saturation load;
    private final SplittableRandom random = new SplittableRandom(1);
    private ProberRef prober;

    private DelaysUnderLoad(ActorSystem system, Saturation load) {
        this.system = system;
        this.load = load;
        prober = system.actor(ProberRef.spec());
    }

    public static void main(String[] args) {
        try {
            var system = ActorSystem.create();
            var load = Load.valueOf(args[0]).start(system);
            new DelaysUnderLoad(system, load).measure(Sampling.parseTrailing(args));
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    private void measure(Sampling sampling) throws InterruptedException {
        for (var delay : Delay.values()) {
            sampling.warmUp(() -> sample(delay));
        }
        long startNanos = System.nanoTime();
        long before = load.handled();
        for (var delay : Delay.values()) {
            sampling.take(load, random, () -> sample(delay)).print(delay.id());
        }
        new Reading(RATE, (load.handled() - before) * NANOS / (System.nanoTime() - startNanos)).print();
    }

    private long sample(Delay delay) throws InterruptedException {
        try {
            return delay.startSample(prober, random).get(Delay.STARVATION_THRESHOLD.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException starved) {
            // The old prober may stay busy for a long time.
            prober = system.actor(ProberRef.spec());
            return Delay.STARVATION_THRESHOLD.toNanos();
        } catch (ExecutionException e) {
            throw new IllegalStateException(delay.id(), e);
        }
    }
}
