package dev.casty.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.hosting.RouteHolders.Recipients;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.shard.ShardedName;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RouteHoldersTest {
    private static final String JOB = "shared:/job";
    private static final Peer SPAWNER = new Peer(new NodeAddress("spawner", 1), 1);
    private static final Peer SENDER = new Peer(new NodeAddress("sender", 1), 2);
    private static final Peer BYSTANDER = new Peer(new NodeAddress("bystander", 1), 3);
    private static final List<Peer> ALL = List.of(SPAWNER, SENDER, BYSTANDER);

    private long epoch = 1;
    private final RouteHolders holders = new RouteHolders(shard -> epoch, () -> ALL);

    private void createAndLocate(boolean isKeyed) {
        holders.onCreated(ShardedName.parse(JOB).shard(), JOB);
        holders.onLocated(JOB, isKeyed, SPAWNER, true);
        holders.onLocated(JOB, isKeyed, SENDER, false);
    }

    private static Recipients only(Peer... peers) {
        return new Recipients(Set.of(peers), Set.of());
    }

    @Test
    void aStopConcernsTheSpawnersAndADeletionEveryHolder() {
        createAndLocate(false);

        assertThat(holders.takeRecipients(JOB, false, false)).isEqualTo(only(SPAWNER));
        assertThat(holders.takeRecipients(JOB, false, false)).isEqualTo(only());
        assertThat(holders.takeRecipients(JOB, false, true)).isEqualTo(only(SPAWNER, SENDER));
        assertThat(holders.takeRecipients(JOB, false, true)).isEqualTo(only());
    }

    @Test
    void theDeletionOfAKeyedActorConcernsOnlyItsExplicitSpawners() {
        createAndLocate(true);
        epoch++;

        assertThat(holders.takeRecipients(JOB, true, true)).isEqualTo(only(SPAWNER));
    }

    @Test
    void routesToAFormerOwnerAreDiscardedOnceForEachEpochAndSession() {
        createAndLocate(false);
        epoch++;

        assertThat(holders.takeRecipients(JOB, false, true).uninformed()).containsExactlyElementsOf(ALL);
        assertThat(holders.takeRecipients(JOB, false, true).uninformed()).isEmpty();
        holders.onPeerDown(SENDER);
        assertThat(holders.takeRecipients(JOB, false, true).uninformed()).containsExactly(SENDER);
        epoch++;
        assertThat(holders.takeRecipients(JOB, false, true).uninformed()).containsExactlyElementsOf(ALL);
    }

    @Test
    void theHoldersOfAnActorThatHasLostItsEntryAreStillNotified() {
        createAndLocate(false);
        for (int i = 0; i < RouteHolders.MAX_ACTORS; i++) {
            holders.onLocated(JOB + i, false, SPAWNER, true);
        }

        assertThat(holders.takeRecipients(JOB, false, true).holders()).containsExactlyInAnyOrder(SPAWNER, SENDER);
    }

    @Test
    void withoutASingleOwnerEveryPeerIsNotified() {
        epoch = 0;
        createAndLocate(false);

        assertThat(holders.takeRecipients(JOB, false, true).holders()).containsExactlyElementsOf(ALL);
    }
}
