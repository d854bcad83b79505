package dev.casty.tests.puppet;

import dev.casty.depth.Seeds;
import dev.casty.testkit.Simulation;
import java.util.function.Consumer;

/** Runs the test of one rule in enough simulations to see the rule under several schedules. */
public final class Simulations {
    private static final int SEEDS = 16;

    private Simulations() {}

    /** Runs the test once for each seed. */
    public static void forEachSeed(Consumer<Simulation> test) {
        Seeds.forEach(SEEDS, seed -> Simulation.run(seed, test));
    }
}
