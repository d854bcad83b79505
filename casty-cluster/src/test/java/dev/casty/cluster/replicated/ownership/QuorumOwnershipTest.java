package dev.casty.cluster.replicated.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.lease.StoreGeneration;
import dev.casty.cluster.ownership.FakeStoreNetwork;
import dev.casty.cluster.ownership.OwnershipContext;
import dev.casty.cluster.ownership.OwnershipService;
import dev.casty.cluster.ownership.OwnershipSettings;
import dev.casty.cluster.ownership.ShardActors;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.ownership.ShardLifecycle;
import dev.casty.cluster.ownership.ShardOwner;
import dev.casty.cluster.ownership.StartupHold;
import dev.casty.cluster.replicated.quorum.BackupReplica;
import dev.casty.cluster.replicated.quorum.NoLargeEntries;
import dev.casty.cluster.replicated.quorum.ReplicaStore;
import dev.casty.cluster.replicated.quorum.ReplicationMessage;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what an owner records for a shard whose replicas stop responding after its placement has changed. */
class QuorumOwnershipTest {
    private static final String KEY = "quorum-3:/cart";
    private static final Shard SHARD = ShardedName.parse(KEY).shard();
    private static final long SECOND = 1_000_000_000;
    private static final long SELF = 1;
    private static final List<Long> FIRST_REPLICAS = List.of(SELF, 2L, 3L);
    private static final List<Long> ROSTER = List.of(SELF, 4L, 5L);

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final SimulatedLoop loop = new SimulatedLoop(agenda);
    private final Map<String, Register> registers = new HashMap<>();
    /** The stores that respond. */
    private final Map<Long, BackupReplica> backups = new HashMap<>();

    private final Set<Long> live = new HashSet<>(ROSTER);
    private final List<String> outcomes = new ArrayList<>();
    private QuorumOwnership protocol;
    private ShardLifecycle owned;

    private final class ImmediateAuthority implements Authority {
        @Override
        public CompletableFuture<Register> read(String name) {
            return CompletableFuture.completedFuture(registers.getOrDefault(name, Register.EMPTY));
        }

        @Override
        public CompletableFuture<Register> change(String name, long version, byte[] value) {
            if (registers.getOrDefault(name, Register.EMPTY).version() == version) {
                registers.put(name, new Register(version + 1, value));
            }
            return read(name);
        }
    }

    /** Ignores all callbacks. */
    private static final class NoOpCallbacks implements ShardActors {
        @Override
        public void lost(Shard shard) {}

        @Override
        public void evict(Shard shard, Runnable evicted) {}

        @Override
        public void resume(Shard shard) {}

        @Override
        public void tombstonePurged(String key) {}

        @Override
        public void beforeTaking(Shard shard) {}
    }

    @BeforeEach
    void begin() {
        var authority = new RegisterClient(new ImmediateAuthority(), loop);
        var settings = new OwnershipSettings(SECOND, SECOND, 60 * SECOND, SECOND);
        var network = new FakeStoreNetwork(live, Set.of());
        var context = new OwnershipContext(
                SELF, authority, loop, settings, network, new NoOpCallbacks(), new StartupHold(false));
        protocol = new QuorumOwnership(context, newStore(), StoreGeneration.NONE, new Backups());
        owned = protocol.shards();
        owned.roster().bootstrapped(ROSTER);
        owned.lease().acquire();
        advance(1);
    }

    private ReplicaStore newStore() {
        return new ReplicaStore(new MemoryJournal().open(), loop, _ -> WakeTime.NEVER, (key, millis) -> {});
    }

    private final class Backups extends NoLargeEntries implements ReplicaTransport {
        @Override
        public void send(long store, ReplicationMessage message) {
            if (backups.containsKey(store) && message instanceof ReplicationMessage.Request order) {
                loop.execute(() -> backups.get(store).received(order, answer -> protocol.received(store, answer)));
            }
        }

        @Override
        public boolean isCongested(long store, long stateBytes, long bytesBeingRead) {
            return false;
        }
    }

    private void answering(long store) {
        backups.put(store, new BackupReplica(newStore()));
    }

    private void advance(int seconds) {
        for (int tick = 0; tick < 10 * seconds; tick++) {
            loop.execute(protocol::tick);
            agenda.runUntil(agenda.now() + SECOND / 10);
        }
    }

    private void take() {
        var first = ShardAssignment.NONE.reassign(SELF, 1, FIRST_REPLICAS);
        registers.put(ShardAssignment.register(SHARD), new Register(1, first.toBytes()));
        loop.execute(() -> owned.startEpoch(protocol.newPrimary(SHARD, first), first, 1));
    }

    private void change(long sequence) {
        var receipt = new Receipt() {
            @Override
            public void safe() {
                outcomes.add("safe");
            }

            @Override
            public void failed(JournalException cause) {
                outcomes.add("failed");
            }
        };
        loop.execute(() -> owned.table()
                .primary(SHARD)
                .append(KEY, sequence, new Entry(Entry.Kind.SNAPSHOT, new byte[1]), receipt));
    }

    private List<Long> authoritativeStores() {
        return ShardAssignment.of(registers.get(ShardAssignment.register(SHARD)))
                .authoritativeReplicas();
    }

    @Test
    void storesWithAcknowledgedWritesStayAuthoritativeWhenTheOwnerGivesUp() {
        answering(2);
        take();
        advance(1);
        change(1);
        advance(1);

        backups.clear();
        change(2);
        advance(3);

        assertThat(outcomes).containsExactly("safe", "failed");
        assertThat(authoritativeStores()).isEqualTo(FIRST_REPLICAS);
    }

    @Test
    void anOwnerThatNeverOpenedTheShardDoesNotServeItAfterChangingReplicas() {
        take();
        advance(3);

        assertThat(owned.table().epoch(SHARD)).as("it has tried others").isEqualTo(2);
        assertThat(owned.table().ownershipToken(SHARD)).isNull();
    }

    @Test
    void aReplicaOnALiveStoreOfTheRosterDoesNotMoveToAStoreThatIsDown() {
        answering(2);
        take();
        advance(1);
        owned.roster().bootstrapped(List.of(SELF, 2L, 3L, 4L));
        owned.roster().tryRefresh(succeeded -> {});
        advance(1);
        live.addAll(FIRST_REPLICAS);
        var placement = List.of(SELF, 2L, 4L);

        live.remove(4L);
        assertThat(protocol.moveStates(owned.table().get(SHARD), placement)).isFalse();

        live.add(4L);
        assertThat(protocol.moveStates(owned.table().get(SHARD), placement)).isTrue();
    }

    @Test
    void aNewOwnerIsAmongItsReplicas() {
        assertThat(nextReplicasAfter(List.of(2L, 3L, 4L))).containsExactlyInAnyOrder(SELF, 4L, 5L);
        assertThat(nextReplicasAfter(List.of(2L, SELF, 4L))).containsExactly(2L, SELF, 4L);
    }

    private List<Long> nextReplicasAfter(List<Long> replicas) {
        var opened = ShardAssignment.NONE.reassign(2, 1, replicas).open(Baseline.NONE);
        return protocol.nextAssignment(SHARD, opened).replicas();
    }

    @Test
    void aShardOfASharedJournalIsNotClaimed() {
        var shared = Shard.allShared().getFirst();
        var found = new ArrayList<ShardOwner>();
        loop.execute(() -> new OwnershipService(protocol).find(shared, found::add));
        advance(1);

        assertThat(found).singleElement().isInstanceOf(ShardOwner.Unavailable.class);
        assertThat(registers).doesNotContainKey(ShardAssignment.register(shared));
    }

    @Test
    void newReplicasThatNeverRespondAreReplaced() {
        answering(4);
        take();
        advance(3);

        assertThat(authoritativeStores()).containsExactlyInAnyOrderElementsOf(ROSTER);
    }
}
