package dev.casty.benchmarks.workload;

import java.util.SplittableRandom;

/** Chooses the actors that an actor of {@link Workload#BIG} pings, in the same sequence for every peer. */
public final class PingTargets {
    private final SplittableRandom random;

    /** Creates the sequence for the actor with this index. */
    public PingTargets(int actor) {
        random = new SplittableRandom(actor);
    }

    /** Returns the index of the next actor to ping. */
    public int next() {
        return random.nextInt(Workload.BIG_ACTORS);
    }
}
