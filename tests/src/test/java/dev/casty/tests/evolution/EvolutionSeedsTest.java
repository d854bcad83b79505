package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests schema evolution with random states, actions and class changes. A later version must recover the same state as
 * if it had run every action itself. An earlier version must either read a later state or reject it.
 */
class EvolutionSeedsTest {
    private static final long SEEDS = Depth.of(1, 5, 200);
    private static final int VERSIONS = 5;
    private static final int ACTS = 3;
    /** The number of actors that are compiled together. */
    private static final int BATCH = 50;

    @TempDir
    Path folder;

    @Test
    void aLaterVersionRecoversTheStateOfAnEarlierOne() {
        Seeds.once(seed -> {
            for (long first = seed; first < seed + SEEDS; first += BATCH) {
                var histories = LongStream.range(first, Math.min(first + BATCH, seed + SEEDS))
                        .mapToObj(VersionHistory::new)
                        .toList();
                for (int version = 0; version < VERSIONS; version++) {
                    var sources = new LinkedHashMap<String, String>();
                    histories.forEach(each -> sources.put(each.name(), each.nextSource()));
                    var versions = Version.all(folder, sources);
                    histories.forEach(each -> each.upgradeTo(versions.get(each.name())));
                }
            }
        });
    }

    /** The successive versions of one actor, and their journal. */
    private static final class VersionHistory {
        private final long seed;
        private final RandomActorSource blueprint;
        private final MemoryJournal journal = new MemoryJournal();
        private @Nullable Version before;
        private int acts;

        VersionHistory(long seed) {
            this.seed = seed;
            blueprint = new RandomActorSource(seed);
        }

        String name() {
            return "Cart" + seed;
        }

        String nextSource() {
            if (before != null) {
                blueprint.change();
            }
            for (int i = 0; i < ACTS; i++) {
                blueprint.addAct();
            }
            return blueprint.source();
        }

        void upgradeTo(Version version) {
            try {
                expect(version, "");
                for (int i = 0; i < ACTS; i++) {
                    expect(version, "" + acts++);
                }
                if (before != null) {
                    readWith(before);
                    expect(version, "");
                }
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ":\n" + blueprint.source(), e);
            }
            before = version;
        }

        /** Runs an action, and checks that the state equals the result of replaying all actions on an empty journal. */
        private void expect(Version version, String act) {
            var all = IntStream.range(0, acts).mapToObj(Integer::toString).collect(Collectors.joining(" "));
            assertThat(version.run(journal, act)).isEqualTo(version.run(new MemoryJournal(), all));
        }

        /** Reads the state with an earlier version, without changing it. */
        private void readWith(Version earlier) {
            try {
                earlier.run(journal, "");
            } catch (RuntimeException refused) {
                assertThat(Evolution.messages(refused)).contains("can't be read back");
            }
        }
    }
}
