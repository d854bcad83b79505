package dev.casty.tests.transactions.contention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Runs a {@link Rush} for each seed. */
@Slow
class ContentionTest {
    /** How often the runs have reached each situation. */
    private final Map<String, Integer> counts = new TreeMap<>();

    @Test
    void aMemoryJournalIsStrictlySerializable() {
        search("memory", Depth.of(20, 40, 10_000));
    }

    @Test
    void aFileJournalIsStrictlySerializable() {
        search("file", Depth.of(20, 20, 10_000));
    }

    @Test
    void aDatabaseIsStrictlySerializable() {
        search("database", Depth.of(20, 40, 10_000));
    }

    @Test
    void aClusterIsStrictlySerializable() {
        search("shared", Depth.of(4, 4, 10_000));
    }

    /** These seeds catch the seeded bugs. */
    @Test
    void theFixedSeedsPass() {
        for (long seed = 1; seed <= 150; seed++) {
            run("database", seed);
        }
    }

    private void search(String storage, int seeds) {
        long runs = Seeds.forEach(seeds, seed -> run(storage, seed));

        System.out.println(runs + " seeds on " + storage + ": " + counts);
        if (runs >= 20 && !storage.equals("shared")) {
            assertThat(counts)
                    .containsKeys("followers of a queued commit", "followers of a failed commit", "repetitions");
        }
    }

    private void run(String storage, long seed) {
        new Rush(storage, seed, situation -> counts.merge(situation, 1, Integer::sum)).run();
    }
}
