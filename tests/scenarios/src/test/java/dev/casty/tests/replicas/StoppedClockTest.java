package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.history.Linearizability;
import dev.casty.tests.replicas.FaultyCluster.Setup;
import dev.casty.tests.seeded.SeededBug;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases exclude a second owner as long as clocks advance. Epochs and fencing must do so even if they don't. */
class StoppedClockTest {
    private static final int SEEDS = Depth.of(2, 6, 800);

    @TempDir
    Path folder;

    /** Ignores reads, whose correctness depends on leases alone. */
    private static final class Changes implements BiConsumer<Long, Boolean> {
        @Override
        public void accept(Long seed, Boolean isShared) {
            var before = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(getClass().getClassLoader());
            try {
                var operations = FaultyCluster.run(isShared ? Setup.SHARED : Setup.REPLICAS, seed);
                var changes = operations.stream()
                        .filter(each -> !(each.input() instanceof Tally.All))
                        .toList();
                assertThat(Linearizability.check(changes, new TallyModel()).violations())
                        .isEmpty();
            } finally {
                Thread.currentThread().setContextClassLoader(before);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @SuppressWarnings("unchecked")
    void noChangeIsLostWithoutLeases(boolean isShared) throws Exception {
        var changes = (BiConsumer<Long, Boolean>)
                SeededBug.named("lease-never-expires").newInstance(Changes.class, folder);

        Seeds.forEach(isShared ? SEEDS / 2 : SEEDS, seed -> changes.accept(seed, isShared));
    }
}
