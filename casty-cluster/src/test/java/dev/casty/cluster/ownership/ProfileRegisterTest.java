package dev.casty.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.placement.StoreProfile;
import dev.casty.cluster.placement.StoreProfiles;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how the nodes on a roster agree on the profiles of its stores, and so on a placement. */
class ProfileRegisterTest {
    private static final long CHECK_NANOS = Duration.ofMillis(100).toNanos();
    private static final long REPLACE_AFTER_NANOS = 100 * CHECK_NANOS;

    private final VirtualScheduler scheduler = new VirtualScheduler();
    private final Map<String, Register> registers = new HashMap<>();
    private final List<String> writes = new ArrayList<>();

    /** The profile that each live node has announced. */
    private final Map<Long, StoreProfile> live = new HashMap<>();

    /** The live nodes that check the roster. */
    private final Map<Long, RosterTracker> nodes = new TreeMap<>();

    private final class ImmediateAuthority implements Authority {
        @Override
        public CompletableFuture<Register> read(String name) {
            return CompletableFuture.completedFuture(registers.getOrDefault(name, Register.EMPTY));
        }

        @Override
        public CompletableFuture<Register> change(String name, long version, byte[] value) {
            if (registers.getOrDefault(name, Register.EMPTY).version() == version) {
                registers.put(name, new Register(version + 1, value));
                writes.add(name);
            }
            return read(name);
        }
    }

    private final class Network implements StoreNetwork {
        private final long self;

        Network(long self) {
            this.self = self;
        }

        @Override
        public boolean isLive(long store) {
            return live.containsKey(store);
        }

        @Override
        public boolean isReplaced(long store) {
            return false;
        }

        @Override
        public Set<Long> liveStores() {
            return live.keySet();
        }

        @Override
        public Set<Long> newStores() {
            return Set.of();
        }

        @Override
        public StoreProfile ownProfile() {
            return profileOf(self).orElseThrow();
        }

        @Override
        public Optional<StoreProfile> profileOf(long store) {
            return Optional.ofNullable(live.get(store));
        }

        @Override
        public String nameOf(long store) {
            return "node-" + store;
        }

        @Override
        public boolean hasFounders() {
            return true;
        }

        @Override
        public String ownName() {
            return nameOf(self);
        }

        @Override
        public void askToTake(long store, Shard shard) {}
    }

    private RosterTracker start(long store, String zone) {
        var loop = new SimulatedLoop(scheduler);
        var settings = new OwnershipSettings(CHECK_NANOS, CHECK_NANOS, REPLACE_AFTER_NANOS, CHECK_NANOS);
        var client = new RegisterClient(new ImmediateAuthority(), loop);
        var node = new RosterTracker(
                new OwnershipContext(store, client, loop, settings, new Network(store), null, new StartupHold(false)));
        live.put(store, new StoreProfile(zone, true));
        nodes.put(store, node);
        return node;
    }

    private void stop(long store) {
        live.remove(store);
        nodes.remove(store);
    }

    private void check(int times) {
        for (int each = 0; each < times; each++) {
            nodes.values().forEach(RosterTracker::check);
            scheduler.runUntil(scheduler.now() + CHECK_NANOS);
        }
    }

    private Set<Long> stored() {
        return StoreProfiles.of(registers.get(ProfileRegister.NAME).value())
                .byStore()
                .keySet();
    }

    @BeforeEach
    void startThreeNodes() {
        List.of(1L, 2L, 3L).forEach(each -> start(each, "zone-" + each));
        check(20);
        writes.clear();
    }

    @Test
    void aProfileIsWrittenBeforeItsStoreJoinsTheRoster() {
        start(4, "zone-4");

        check(20);

        assertThat(writes).containsExactly(ProfileRegister.NAME, StorageRoster.REGISTER);
    }

    @Test
    void aNodeThatStartsLearnsTheZoneOfAStoreThatIsDownWithTheRoster() {
        stop(3);
        var restarted = start(2, "zone-2");

        check(1);

        assertThat(restarted.placement().isBalanced()).isTrue();
        assertThat(restarted.placement().profiles().zoneOf(3)).isEqualTo("zone-3");
    }

    @Test
    void aNodeThatReturnsInAnotherZoneIsRecordedThere() {
        start(3, "elsewhere");
        check(2);
        stop(3);

        var restarted = start(2, "zone-2");
        check(1);

        assertThat(restarted.placement().profiles().zoneOf(3)).isEqualTo("elsewhere");
    }

    @Test
    void aStoredRosterWithoutProfilesFollowsTheRingUntilAllItsNodesHaveReturned() {
        List.of(1L, 2L, 3L).forEach(this::stop);
        registers.remove(ProfileRegister.NAME);
        start(2, "zone-2");
        start(3, "zone-3");
        check(20);
        assertThat(nodes.values()).noneMatch(each -> each.placement().isBalanced());

        start(1, "zone-1");
        check(1);

        assertThat(nodes.values()).allMatch(each -> each.placement().isBalanced());
    }

    @Test
    void anotherNodeUpdatesTheRegisterIfTheFirstDoesNot() {
        nodes.remove(1L);
        start(3, "elsewhere");

        check(20);

        assertThat(StoreProfiles.of(registers.get(ProfileRegister.NAME).value()).zoneOf(3))
                .isEqualTo("elsewhere");
    }

    @Test
    void aLostRegisterIsWrittenAgain() {
        registers.remove(ProfileRegister.NAME);

        check(40);

        assertThat(stored()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void anEntryIsRemovedOnlyLongAfterItsStoreHasLeftTheRoster() {
        stop(3);

        check(180);
        assertThat(nodes.values()).noneMatch(each -> each.contains(3));
        assertThat(stored()).containsExactly(1L, 2L, 3L);

        check(100);
        assertThat(stored()).containsExactly(1L, 2L);
    }

    @Test
    void anUnchangedClusterWritesNothing() {
        check(200);

        assertThat(writes).isEmpty();
    }
}
