package dev.casty.cluster.replicated.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.StaleEpoch;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.StartRound;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.WakeTime;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class BackupReplicaTest {
    @Test
    void aFormerOwnerIsRefusedOnceALaterEpochHasBegun() {
        var scheduler = new VirtualScheduler();
        var shard = new ShardedName(Consistency.QUORUM, 3, "cart").shard();
        var replica = new BackupReplica(new ReplicaStore(
                new MemoryJournal().open(), new SimulatedLoop(scheduler), _ -> WakeTime.NEVER, (key, millis) -> {}));
        var replies = new ArrayList<ReplicationMessage>();
        replica.received(new StartRound(shard, 2, 1), _ -> {});
        scheduler.runUntil(1_000_000_000);

        replica.received(new StartRound(shard, 1, 1), replies::add);

        assertThat(replies).containsExactly(new StaleEpoch(shard, 1, 2));
    }
}
