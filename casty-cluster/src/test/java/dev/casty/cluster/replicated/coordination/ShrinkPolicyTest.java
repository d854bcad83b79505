package dev.casty.cluster.replicated.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.storage.VoterConfig;
import java.util.Comparator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ShrinkPolicyTest {
    /** Applies the policy to the founders 0, 1, 2 and so on, of which the first ones stay, until it changes nothing. */
    private static VoterConfig shrink(int founders, int staying) {
        var voters = VoterConfig.of(LongStream.range(0, founders).boxed().toList());
        for (int step = 0; step < founders; step++) {
            voters = ShrinkPolicy.next(voters, each -> each < staying, Comparator.reverseOrder());
        }
        return voters;
    }

    @Test
    void fourOrFiveFoundersShrinkToThreeAndKeepTheirTarget() {
        for (int founders = 4; founders <= 5; founders++) {
            assertThat(shrink(founders, 3).voters()).containsExactly(0L, 1L, 2L);
            assertThat(shrink(founders, 2).voters()).containsExactly(0L, 1L, 2L);
            assertThat(shrink(founders, 2).targetSize()).isEqualTo(founders);
        }
    }

    @Test
    void aRollingRestartOfThreeOrFiveFoundersChangesNothing() {
        assertThat(shrink(3, 2).number()).isZero();
        assertThat(shrink(5, 4).number()).isZero();
    }

    @Test
    void allFoundersKeepTheirSeatsIfTooFewStayToContinue() {
        assertThat(shrink(5, 1).number()).isZero();
        assertThat(shrink(5, 0).number()).isZero();
    }
}
