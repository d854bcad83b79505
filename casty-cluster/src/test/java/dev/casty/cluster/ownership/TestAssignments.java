package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.Baseline;
import java.util.List;

/** Encodes shard assignments for the tests of other packages. */
public final class TestAssignments {
    private TestAssignments() {}

    /** Returns the assignment of a shard without an owner, whose last epoch was opened with this baseline. */
    public static byte[] opened(List<Long> replicas, Baseline baseline) {
        return new ShardAssignment(baseline.epoch(), 0, 0, replicas, List.of(), true, baseline).toBytes();
    }
}
