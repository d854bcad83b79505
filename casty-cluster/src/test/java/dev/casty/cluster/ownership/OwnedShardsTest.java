package dev.casty.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replication.Backup;
import dev.casty.cluster.replication.Message;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.Store;
import dev.casty.cluster.simulated.Agenda;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.WakeTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what an owner records for a shard whose replicas stop responding after its placement has changed. */
class OwnedShardsTest {
    private static final String KEY = "quorum-3:/cart";
    private static final Shard SHARD = ReplicaName.parse(KEY).shard();
    private static final long SECOND = 1_000_000_000;
    private static final long SELF = 1;
    private static final List<Long> FIRST_REPLICAS = List.of(SELF, 2L, 3L);
    private static final List<Long> AGREED = List.of(SELF, 4L, 5L);

    private final Agenda agenda = new Agenda();
    private final SimulatedLoop loop = new SimulatedLoop(agenda);
    private final Map<String, Register> registers = new HashMap<>();
    /** The stores that respond. */
    private final Map<Long, Backup> backups = new HashMap<>();

    private final List<String> outcomes = new ArrayList<>();
    private OwnedShards owned;

    private final class AtOnce implements Authority {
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

    /** Ignores all actor and lease callbacks. */
    private static final class Nobody implements ShardActors, OwnLease.Listener {
        @Override
        public void lost(Shard shard) {}

        @Override
        public void evict(Shard shard, Runnable evicted) {}

        @Override
        public void resume(Shard shard) {}

        @Override
        public void forgotten(String key) {}

        @Override
        public void begun() {}

        @Override
        public void over() {}
    }

    @BeforeEach
    void begin() {
        var authority = new Registers(new AtOnce(), loop);
        var settings = new OwnershipSettings(SECOND, SECOND, 60 * SECOND, SECOND);
        var network = new StandInNetwork(Set.copyOf(AGREED), Set.of(), this::send);
        var lease = new OwnLease(SELF, authority, loop, SECOND, then -> then.accept(0), new Nobody());
        var agreed = new AgreedStores(SELF, authority, loop, settings, network, new StartupHold(false));
        var store = newStore();
        owned = new OwnedShards(
                SELF,
                authority,
                loop,
                store,
                settings,
                network,
                new Nobody(),
                lease,
                agreed,
                null,
                new OwnerInquiries(),
                new OwnershipLog(store, network, loop, any -> {}),
                new ReplicaProgress(network));
        agreed.founded(AGREED);
        lease.begin();
        pass(1);
    }

    private Store newStore() {
        return Store.open(new MemoryJournal().open(), loop, any -> WakeTime.NEVER, (key, millis) -> {});
    }

    private void send(long store, Message message) {
        if (backups.containsKey(store) && message instanceof Message.Order order) {
            loop.execute(() ->
                    backups.get(store).received(order, answer -> owned.received(store, (Message.Answer) answer)));
        }
    }

    private void answering(long store) {
        backups.put(store, new Backup(newStore()));
    }

    private void pass(int seconds) {
        for (int tick = 0; tick < 10 * seconds; tick++) {
            loop.execute(owned::tick);
            agenda.runUntil(agenda.now() + SECOND / 10);
        }
    }

    private void take() {
        var first = Grant.NONE.to(SELF, 1, FIRST_REPLICAS);
        registers.put(Grant.register(SHARD), new Register(1, first.toBytes()));
        loop.execute(() -> owned.take(SHARD, Grant.NONE, first, 1));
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
        loop.execute(() -> owned.holdings()
                .owner(SHARD)
                .append(KEY, sequence, new Entry(Entry.Kind.SNAPSHOT, new byte[1]), receipt));
    }

    private List<Long> storesThatCount() {
        return Grant.of(registers.get(Grant.register(SHARD))).active();
    }

    @Test
    void storesWithAcknowledgedWritesStayAuthoritativeWhenTheOwnerGivesUp() {
        answering(2);
        take();
        pass(1);
        change(1);
        pass(1);

        backups.clear();
        change(2);
        pass(3);

        assertThat(outcomes).containsExactly("safe", "failed");
        assertThat(storesThatCount()).isEqualTo(FIRST_REPLICAS);
    }

    @Test
    void anOwnerThatNeverOpenedTheShardDoesNotServeItAfterChangingReplicas() {
        take();
        pass(3);

        assertThat(owned.holdings().epoch(SHARD)).as("it has tried others").isEqualTo(2);
        assertThat(owned.holdings().ownership(SHARD)).isNull();
    }

    @Test
    void newReplicasThatNeverRespondAreReplaced() {
        answering(4);
        take();
        pass(3);

        assertThat(storesThatCount()).containsExactlyInAnyOrderElementsOf(AGREED);
    }
}
