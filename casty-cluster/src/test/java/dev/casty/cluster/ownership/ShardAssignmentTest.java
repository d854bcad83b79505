package dev.casty.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.shard.Baseline;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShardAssignmentTest {
    private static final Baseline BASELINE = new Baseline(1, List.of(1L, 2L));
    private static final ShardAssignment UNOPENED = ShardAssignment.NONE.reassign(1, 1, List.of(1L, 2L, 3L));

    @Test
    void theBaselineIsKeptUntilAnotherEpochOpens() {
        var later = UNOPENED.open(BASELINE)
                .released()
                .reassign(2, 1, List.of(2L, 3L))
                .reassign(3, 1, List.of(3L, 4L));

        assertThat(ShardAssignment.of(new Register(1, later.toBytes())).baseline())
                .isEqualTo(BASELINE);
    }

    @Test
    void aStoredAssignmentMayEndBeforeItsBaseline() {
        var withoutBaseline = UNOPENED.open(Baseline.NONE).toBytes();

        assertThat(UNOPENED.open(BASELINE).toBytes()).startsWith(withoutBaseline);
        assertThat(ShardAssignment.of(new Register(1, withoutBaseline)).baseline())
                .isEqualTo(Baseline.NONE);
    }
}
