package dev.casty.tests.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** All randomized tests rely on {@link Seeds} to run them and to report the seed that failed. */
class SeedReportTest {
    @Test
    void aFailureNamesTheOptionsThatReplayItsSeed() {
        long failing = Seeds.first() + 2;
        var failure = new IOException("broken");
        assertThatThrownBy(() -> Seeds.forEach(5, seed -> {
                    if (seed == failing) {
                        throw failure;
                    }
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("-Dcasty.seed=" + failing + " -Dcasty.depth=1")
                .hasCause(failure);
    }

    @Test
    void aCountThatWasScaledDownToZeroStillRunsTheFirstSeed() {
        var seeds = new ArrayList<Long>();
        Seeds.forEach(0, seeds::add);
        assertThat(seeds).containsExactly(Seeds.first());
    }
}
