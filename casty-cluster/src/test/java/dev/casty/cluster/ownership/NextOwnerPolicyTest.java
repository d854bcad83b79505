package dev.casty.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NextOwnerPolicyTest {
    private static final Shard SHARD = ShardedName.parse("quorum-3:/cart").shard();

    private final Set<Long> live = new HashSet<>(Set.of(1L, 2L, 3L, 4L, 5L));
    private final StoreNetwork network = new FakeStoreNetwork(live, Set.of());
    private final RosterTracker roster =
            new RosterTracker(new OwnershipContext(1, null, null, null, network, null, new StartupHold(false)));
    private final NextOwnerPolicy policy = new NextOwnerPolicy(1, roster, network);

    @BeforeEach
    void agree() {
        roster.bootstrapped(List.of(1L, 2L, 3L, 4L, 5L));
    }

    /** Returns the assignment after the owner has opened the shard with these replicas. */
    private static ShardAssignment opened(long owner, List<Long> replicas) {
        return ShardAssignment.NONE.reassign(owner, 1, replicas).open(Baseline.NONE);
    }

    @Test
    void aNewShardGoesToItsPreferredStore() {
        assertThat(policy.nextOwner(SHARD, ShardAssignment.NONE, true))
                .isEqualTo(roster.placementOf(SHARD).getFirst());
    }

    @Test
    void aStoreWithAReplicaIsPreferredToOneWithout() {
        long other = live.stream()
                .filter(each -> !roster.placementOf(SHARD).contains(each))
                .findFirst()
                .orElseThrow();

        assertThat(policy.nextOwner(SHARD, opened(6, List.of(6L, other)), true)).isEqualTo(other);
    }

    @Test
    void aLeavingStoreIsChosenLast() {
        live.add(7L); // Off the roster, but still alive.

        assertThat(policy.nextOwner(SHARD, opened(6, List.of(6L, 7L)), true))
                .isEqualTo(roster.placementOf(SHARD).getFirst());
    }

    @Test
    void aLeavingNodeDoesNotChooseItself() {
        live.clear();

        assertThat(policy.nextOwner(SHARD, ShardAssignment.NONE, true)).isOne();
        assertThat(policy.nextOwner(SHARD, ShardAssignment.NONE, false)).isZero();
    }
}
