package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.Shard;
import java.util.List;

/** Reads and creates shard assignments for the offline rescue of a cluster that has lost its quorum. */
public final class RescueAssignments {
    private RescueAssignments() {}

    /** Returns the name of a shard's register. */
    public static String register(Shard shard) {
        return ShardAssignment.register(shard);
    }

    /** Returns the stores that hold the acknowledged writes, according to a shard's register. */
    public static List<Long> authoritativeReplicas(Register register) {
        return ShardAssignment.of(register).authoritativeReplicas();
    }

    /** Returns the baseline that a shard's register records. */
    public static Baseline baseline(Register register) {
        return ShardAssignment.of(register).baseline();
    }

    /** Returns an assignment without an owner, from which the next owner recovers the state on the given store. */
    public static byte[] assignSolelyTo(long epoch, long store) {
        return new ShardAssignment(epoch, 0, 0, List.of(store), List.of(), true, Baseline.NONE).toBytes();
    }
}
