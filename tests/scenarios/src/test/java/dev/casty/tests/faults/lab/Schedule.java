package dev.casty.tests.faults.lab;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Generates an endless sequence of faults from a seed, with all kinds equally frequent. */
public final class Schedule {
    private static final double LONGEST_SECONDS = 60;
    /** On average, one in this many other faults is combined with packet loss. */
    private static final int LOSSY = 3;

    private final SplittableRandom random;
    private final int hosts;
    private final List<Kind> kinds;
    private final double suspicionSeconds;
    private final List<Kind> next = new ArrayList<>();

    /**
     * Creates a schedule.
     *
     * @param hosts the number of hosts, at least 3
     * @param kinds the kinds of fault to generate
     * @param suspicion the suspicion timeout, around which the durations of pauses and partitions are chosen
     */
    public Schedule(long seed, int hosts, Collection<Kind> kinds, Duration suspicion) {
        random = new SplittableRandom(seed);
        this.hosts = hosts;
        this.kinds = List.copyOf(kinds);
        suspicionSeconds = suspicion.toMillis() / 1000.0;
    }

    public Step next() {
        if (next.isEmpty()) {
            next.addAll(kinds);
            Collections.shuffle(next, new Random(random.nextLong()));
        }
        var kind = next.removeLast();
        return new Step(kind, kind.randomFault(random, hosts), hold(kind), isLossy(kind));
    }

    private boolean isLossy(Kind kind) {
        return random.nextInt(LOSSY) == 0 && kind != Kind.LOSS && kinds.contains(Kind.LOSS);
    }

    private Duration hold(Kind kind) {
        double seconds = switch (kind) {
            case LOSS -> random.nextDouble(10, 30);
            // Log-uniform, so that short pauses are as frequent as long ones.
            case PAUSE -> Math.exp(random.nextDouble(Math.log(0.2 * suspicionSeconds), Math.log(LONGEST_SECONDS)));
            case KILL -> random.nextDouble(15);
            default -> random.nextDouble(suspicionSeconds, 2 * suspicionSeconds + 25);
        };
        return Duration.ofMillis((long) (seconds * 1000));
    }
}
