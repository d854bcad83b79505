package dev.casty.cluster.replicated.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Fetch;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Heads;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.KeyHead;
import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.simulated.CrashJournal;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which copies a new primary accepts as current. */
class StaleCopiesTest implements QuorumPrimary.Effects {
    private static final String KEY = new ShardedName(Consistency.QUORUM, 3, "cart").key();
    private static final Shard SHARD = ShardedName.parse(KEY).shard();
    private static final long SELF = 1;
    private static final long UP_TO_DATE = 2;
    private static final long LATE = 3;
    private static final long DEAD = 4;
    private static final long EPOCH = 6;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final CrashJournal journal = new CrashJournal(agenda, new SplittableRandom(1));
    private final ReplicaStore store =
            new ReplicaStore(journal, new SimulatedLoop(agenda), _ -> WakeTime.NEVER, (key, millis) -> {});
    private final List<Long> fetchedFrom = new ArrayList<>();
    private final QuorumPrimary primary = new QuorumPrimary(
            SHARD,
            EPOCH,
            new QuorumPrimary.ReplicaSet(
                    SELF,
                    List.of(SELF, UP_TO_DATE, LATE),
                    List.of(UP_TO_DATE, LATE, DEAD),
                    new Baseline(5, List.of(UP_TO_DATE, DEAD))),
            store,
            new ReplicaTraffic(new NoLargeEntries()),
            this);

    @Test
    void anOldCopyThatOnlyALateReplicaHasIsIgnored() {
        begin();
        report(UP_TO_DATE);
        report(LATE, new ReplicaHead(4, 9));

        assertThat(fetchedFrom).isEmpty();
    }

    @Test
    void aLateReplicaDoesNotOverruleTheBaselineWithAnOldCopy() {
        begin();
        report(UP_TO_DATE, new ReplicaHead(3, 2));
        report(LATE, new ReplicaHead(4, 9));

        assertThat(fetchedFrom).containsExactly(UP_TO_DATE);
    }

    @Test
    void aCopyFromTheLastEpochCountsOnAnyReplica() {
        begin();
        report(UP_TO_DATE, new ReplicaHead(3, 2));
        report(LATE, new ReplicaHead(5, 3));

        assertThat(fetchedFrom).containsExactly(LATE);
    }

    @Test
    void anOwnerThatCannotDropItsStaleCopyDoesNotOpen() {
        var state = List.of(new Entry(Entry.Kind.SNAPSHOT, new byte[] {1}));
        store.install(SHARD, KEY, StateChunk.whole(new ReplicaHead(4, 9), state), safe -> {});
        begin();
        journal.refuse(1);
        report(UP_TO_DATE);
        report(LATE);
        settle();

        assertThat(primary.isClosed()).isTrue();
    }

    private void begin() {
        primary.start();
        settle();
    }

    private void settle() {
        agenda.runUntil(agenda.now() + 1_000_000_000);
    }

    private void report(long from, ReplicaHead... heads) {
        var marks = Stream.of(heads).map(each -> new KeyHead(KEY, each)).toList();
        primary.received(from, new Heads(SHARD, EPOCH, 1, true, marks));
    }

    @Override
    public void send(long to, ReplicationMessage message) {
        if (message instanceof Fetch) {
            fetchedFrom.add(to);
        }
    }

    @Override
    public void synced(QuorumPrimary synced) {}

    @Override
    public void closed(QuorumPrimary closed, String why) {}

    @Override
    public long nanoTime() {
        return agenda.now();
    }
}
