package dev.casty.cluster.replicated.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Append;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Fetch;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Install;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Request;
import dev.casty.cluster.replicated.quorum.ReplicationMessage.Response;
import dev.casty.cluster.shard.Baseline;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.WakeTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Replication holds a bounded number of bytes for each backup, across all shards. */
class ReplicaTrafficTest implements QuorumPrimary.Effects, Receipt {
    private static final long SELF = 1;
    private static final long FAST = 2;
    private static final long SLOW = 3;
    private static final int WINDOW_BYTES = 100_000;
    private static final int STATE_BYTES = 20_000;
    private static final Entry STATE = new Entry(Entry.Kind.SNAPSHOT, new byte[STATE_BYTES]);
    private static final List<String> KEYS = IntStream.range(0, 100)
            .mapToObj(each -> new ShardedName(Consistency.QUORUM, 3, "cart-" + each).key())
            .toList();

    private final VirtualScheduler scheduler = new VirtualScheduler();
    private final ReplicaTraffic traffic = new ReplicaTraffic(WINDOW_BYTES, WINDOW_BYTES, new NoLargeEntries());
    private final ReplicaStore local = newStore();
    private final Map<Long, Backup> backups = Map.of(FAST, new Backup(FAST), SLOW, new Backup(SLOW));
    private final Map<Shard, QuorumPrimary> primaries = new TreeMap<>();
    private int acknowledged;

    /** A backup that handles its queue only when the test lets it. */
    private final class Backup {
        private final long id;
        private final ReplicaStore store = newStore();
        private final BackupReplica replica = new BackupReplica(store);
        private final Deque<Request> queue = new ArrayDeque<>();
        private long maxQueuedBytes;

        Backup(long id) {
            this.id = id;
        }

        void add(Request request) {
            queue.add(request);
            long states = queue.stream()
                    .filter(each -> each instanceof Install || each instanceof Append || each instanceof Fetch)
                    .count();
            maxQueuedBytes = Math.max(maxQueuedBytes, states * STATE_BYTES);
        }

        void drain() {
            while (!queue.isEmpty()) {
                var request = queue.remove();
                replica.received(
                        request, response -> primaries.get(request.shard()).received(id, (Response) response));
            }
        }
    }

    @Test
    void aSlowBackupCostsBoundedMemoryDelaysNoWriteAndCatchesUp() {
        start(List.of());
        drain(FAST, SLOW);

        for (int sequence = 1; sequence <= 3; sequence++) {
            for (var key : KEYS) {
                primaries.get(shardOf(key)).append(key, sequence, STATE, this);
                drain(FAST);
                primaries.get(shardOf(key)).tick(Long.MAX_VALUE);
            }
        }
        assertThat(acknowledged).isEqualTo(3 * KEYS.size());

        drain(SLOW);
        assertThat(backups.get(SLOW).maxQueuedBytes).isLessThanOrEqualTo(2 * (WINDOW_BYTES + STATE_BYTES));
        assertHasAll(backups.get(SLOW).store, 3);
        assertThat(primaries.values()).allMatch(each -> each.isSynced(SLOW));
    }

    @Test
    void theTransfersOfAllShardsShareOneWindowForEachBackup() {
        fill(local);
        start(List.of(SELF));

        drain(FAST);
        assertHasAll(backups.get(FAST).store, 1);
        assertThat(backups.get(FAST).maxQueuedBytes).isLessThanOrEqualTo(WINDOW_BYTES + STATE_BYTES);
    }

    @Test
    void aClosedPrimaryReturnsItsShareOfTheWindow() {
        start(List.of());
        drain(FAST, SLOW);
        KEYS.forEach(key -> primaries.get(shardOf(key)).append(key, 1, STATE, this));
        drain(FAST);

        primaries.values().forEach(each -> each.close("the test is over"));
        assertThat(traffic.writes.bytes(SLOW) + traffic.transfers.bytes(SLOW)).isZero();
    }

    @Test
    void aNewOwnerFetchesAWindowOfStatesAtATime() {
        fill(backups.get(FAST).store);
        start(List.of(FAST));

        drain(FAST);
        assertHasAll(local, 1);
        assertThat(backups.get(FAST).maxQueuedBytes).isLessThanOrEqualTo(WINDOW_BYTES + STATE_BYTES);
    }

    private ReplicaStore newStore() {
        return new ReplicaStore(
                new MemoryJournal().open(), new SimulatedLoop(scheduler), _ -> WakeTime.NEVER, (key, millis) -> {});
    }

    private static Shard shardOf(String key) {
        return ShardedName.parse(key).shard();
    }

    private static void fill(ReplicaStore store) {
        KEYS.forEach(key -> store.append(shardOf(key), key, new ReplicaHead(1, 1), STATE, durable -> {}));
    }

    private void start(List<Long> previous) {
        var replicas = new QuorumPrimary.ReplicaSet(SELF, List.of(SELF, FAST, SLOW), previous, Baseline.NONE);
        KEYS.forEach(key -> primaries.computeIfAbsent(
                shardOf(key), shard -> new QuorumPrimary(shard, 2, replicas, local, traffic, this)));
        primaries.values().forEach(QuorumPrimary::start);
    }

    private void drain(Long... stores) {
        List.of(stores).forEach(each -> backups.get(each).drain());
    }

    private static void assertHasAll(ReplicaStore store, long sequence) {
        assertThat(KEYS).allMatch(key -> store.head(shardOf(key), key).sequence() == sequence);
    }

    @Override
    public void send(long store, ReplicationMessage message) {
        backups.get(store).add((Request) message);
    }

    @Override
    public void synced(QuorumPrimary primary) {
        primary.open();
    }

    @Override
    public void closed(QuorumPrimary primary, String reason) {
        // Only the test closes primaries.
    }

    @Override
    public long nanoTime() {
        return scheduler.now();
    }

    @Override
    public void safe() {
        acknowledged++;
    }

    @Override
    public void failed(JournalException cause) {
        throw cause;
    }
}
