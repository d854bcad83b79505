package dev.casty.testkit.junit;

import dev.casty.testkit.seeds.Decisions;
import dev.casty.testkit.seeds.Seed;

/** One run of a test that a {@link SeedSearch} requests. */
record RunRequest(Purpose purpose, Seed seed, Decisions decisions) {
    enum Purpose {
        /** Looks for a failure. */
        SEARCH,
        /** Checks whether the failure still occurs with fewer random choices. */
        SHRINK,
        /** Repeats the simplest failing run, to record its trace. */
        REPLAY
    }

    RunRequest(Purpose purpose, Seed seed) {
        this(purpose, seed, new Decisions(seed.mask()));
    }
}
