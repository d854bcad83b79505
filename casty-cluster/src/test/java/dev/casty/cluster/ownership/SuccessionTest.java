package dev.casty.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.replication.Baseline;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SuccessionTest {
    private static final Shard SHARD = ReplicaName.parse("quorum-3:/cart").shard();

    private final Set<Long> live = new HashSet<>(Set.of(1L, 2L, 3L, 4L, 5L));
    private final StoreNetwork network = new StandInNetwork(live, Set.of());
    private final AgreedStores agreed = new AgreedStores(1, null, null, null, network, new StartupHold(false));
    private final Succession succession = new Succession(1, agreed, network);

    @BeforeEach
    void agree() {
        agreed.founded(List.of(1L, 2L, 3L, 4L, 5L));
    }

    /** Returns the assignment after the owner has opened the shard with these replicas. */
    private static Grant opened(long owner, List<Long> replicas) {
        return Grant.NONE.to(owner, 1, replicas).open(Baseline.NONE);
    }

    @Test
    void aNewShardGoesToItsPreferredStore() {
        assertThat(succession.ownerOf(SHARD, Grant.NONE, true))
                .isEqualTo(agreed.placementOf(SHARD).getFirst());
    }

    @Test
    void aStoreWithAReplicaIsPreferredToOneWithout() {
        long other = live.stream()
                .filter(each -> !agreed.placementOf(SHARD).contains(each))
                .findFirst()
                .orElseThrow();

        assertThat(succession.ownerOf(SHARD, opened(6, List.of(6L, other)), true))
                .isEqualTo(other);
    }

    @Test
    void aLeavingStoreIsChosenLast() {
        live.add(7L); // Off the roster, but still alive.

        assertThat(succession.ownerOf(SHARD, opened(6, List.of(6L, 7L)), true))
                .isEqualTo(agreed.placementOf(SHARD).getFirst());
    }

    @Test
    void aLeavingNodeDoesNotChooseItself() {
        live.clear();

        assertThat(succession.ownerOf(SHARD, Grant.NONE, true)).isOne();
        assertThat(succession.ownerOf(SHARD, Grant.NONE, false)).isZero();
    }

    @Test
    void aNewOwnerIsAmongItsReplicas() {
        assertThat(succession.replicasOf(SHARD, opened(2, List.of(2L, 3L, 4L))))
                .hasSize(3)
                .startsWith(1L);
        assertThat(succession.replicasOf(SHARD, opened(2, List.of(2L, 1L, 4L)))).containsExactly(2L, 1L, 4L);
    }
}
