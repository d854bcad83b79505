package dev.casty.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.shard.ShardedName;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Covers a node without founders. The cluster simulations cover nodes that have them. */
class CoordinatedHostingTest {
    private static final String KEY = "quorum-3:/cart";
    private static final ShardedName NAME = ShardedName.parse(KEY);

    private final CoordinatedHosting replicas =
            new CoordinatedHosting(new NodeAddress("node", 1), null, new OwnerHints(), null, () -> "");

    @Test
    void anActorCannotBeActivatedOnANodeWithoutFounders() {
        var outcomes = new ArrayList<Outcome>();
        replicas.activate(NAME, ActivationRequest.existing(KEY, null), outcomes::add);

        assertThat(outcomes).containsExactly(new Outcome.RetryLater("node:1 was started without founders"));
    }

    @Test
    void aNodeWithoutFoundersOwnsNothing() {
        assertThat(replicas.ownership(KEY, NAME.shard())).isNull();
        assertThat(replicas.epoch(NAME.shard())).isZero();
        assertThat(replicas.isLocal(NAME.shard())).isFalse();
    }

    @Test
    void ownerHintsAreRemovedWithTheirNode() {
        var hints = new OwnerHints();
        var shard = NAME.shard();
        hints.put(shard, 7);
        hints.removeOwner(8);
        assertThat(hints.get(shard)).isEqualTo(7);

        hints.removeOwner(7);
        assertThat(hints.get(shard)).isNull();
    }
}
