package dev.casty.cluster.replicated.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Fetch;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Fetched;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Heads;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.KeyHead;
import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.journal.Entry;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.WakeTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class QuorumPrimaryTest {
    private static final long SELF = 1;
    private static final String KEY = new ShardedName(Consistency.QUORUM, 3, "cart").key();
    private static final Shard SHARD = ShardedName.parse(KEY).shard();
    private static final long EPOCH = 2;
    private static final ReplicaHead HEAD = new ReplicaHead(1, 3);
    private static final List<Entry> ENTRIES = List.of(
            new Entry(Entry.Kind.SNAPSHOT, new byte[] {1}),
            new Entry(Entry.Kind.CHANGE, new byte[] {2}),
            new Entry(Entry.Kind.CHANGE, new byte[] {3}));

    private final VirtualScheduler agenda = new VirtualScheduler();
    /** The stores that were asked for a state. */
    private final List<Long> asked = new ArrayList<>();

    private final ReplicaStore store = new ReplicaStore(
            new MemoryJournal().open(), new SimulatedLoop(agenda), _ -> WakeTime.NEVER, (key, millis) -> {});
    private final QuorumPrimary primary = new QuorumPrimary(
            SHARD,
            EPOCH,
            new QuorumPrimary.ReplicaSet(SELF, List.of(SELF, 2L, 3L), List.of(2L, 3L, 4L), Baseline.NONE),
            store,
            new ReplicaTraffic(new NoLargeEntries()),
            new QuorumPrimary.Effects() {
                @Override
                public void send(long to, ReplicationMessage message) {
                    if (message instanceof Fetch) {
                        asked.add(to);
                    }
                }

                @Override
                public void synced(QuorumPrimary synced) {
                    // The test never opens the epoch.
                }

                @Override
                public void closed(QuorumPrimary closed, String why) {
                    throw new AssertionError(why);
                }

                @Override
                public long nanoTime() {
                    return agenda.now();
                }
            });

    private void piece(long from, int number) {
        primary.received(
                from,
                new Fetched(
                        SHARD,
                        EPOCH,
                        KEY,
                        new StateChunk(number == 0, number == 2, HEAD, List.of(ENTRIES.get(number)))));
    }

    private List<Entry> copy() {
        var entries = new ArrayList<Entry>();
        store.read(KEY, copy -> entries.addAll(copy.entries()));
        return entries;
    }

    @Test
    void chunksFromAStalledReplicaAreNotMixedWithThoseOfItsReplacement() {
        primary.start();
        for (long each : List.of(2L, 3L)) {
            primary.received(each, new Heads(SHARD, EPOCH, 1, true, List.of(new KeyHead(KEY, HEAD))));
        }
        long slow = asked.getFirst();
        piece(slow, 0);
        piece(slow, 1);
        agenda.runUntil(TimeUnit.SECONDS.toNanos(3));
        primary.tick(Long.MAX_VALUE);
        long other = asked.getLast();
        piece(other, 0);
        piece(slow, 2);
        piece(other, 1);
        piece(other, 2);

        assertThat(asked).doesNotHaveDuplicates().hasSize(2);
        assertThat(copy()).extracting(each -> each.payload()[0]).containsExactly((byte) 1, (byte) 2, (byte) 3);
    }
}
