package dev.casty.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests how nodes that start at the same time get on the roster. */
class RosterTrackerTest {
    private static final int NODES = 50;
    private static final long LEG_NANOS = 5_000_000;
    private static final long CHECK_NANOS = 100_000_000;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final Set<Long> all = LongStream.rangeClosed(1, NODES).boxed().collect(Collectors.toSet());
    private final SlowAuthority authority = new SlowAuthority();
    private final List<RosterTracker> nodes =
            all.stream().sorted().map(this::node).toList();

    /** An authority with a fixed latency. */
    private final class SlowAuthority implements Authority {
        private final Map<String, Register> registers = new HashMap<>();
        private final List<String> changes = new ArrayList<>();

        @Override
        public CompletableFuture<Register> read(String name) {
            return later(name, () -> {});
        }

        @Override
        public CompletableFuture<Register> change(String name, long version, byte[] value) {
            changes.add(name);
            return later(name, () -> {
                if (registers.getOrDefault(name, Register.EMPTY).version() == version) {
                    registers.put(name, new Register(version + 1, value));
                }
            });
        }

        private CompletableFuture<Register> later(String name, Runnable change) {
            var answer = new CompletableFuture<Register>();
            agenda.after(LEG_NANOS, () -> {
                change.run();
                var now = registers.getOrDefault(name, Register.EMPTY);
                agenda.after(LEG_NANOS, () -> answer.complete(now));
            });
            return answer;
        }
    }

    private RosterTracker node(long store) {
        var loop = new SimulatedLoop(agenda);
        var settings = new OwnershipSettings(
                Duration.ofSeconds(1).toNanos(),
                Duration.ofSeconds(1).toNanos(),
                Duration.ofMinutes(1).toNanos(),
                Duration.ofMinutes(1).toNanos());
        return new RosterTracker(new OwnershipContext(
                store,
                new RegisterClient(authority, loop),
                loop,
                settings,
                new FakeStoreNetwork(all, all),
                null,
                new StartupHold(false)));
    }

    @Test
    void oneNodeAddsAllNodesThatJoinTogether() {
        for (int checks = 0; checks < 20; checks++) {
            nodes.forEach(RosterTracker::check);
            agenda.runUntil(agenda.now() + CHECK_NANOS);
        }
        assertThat(nodes).allSatisfy(each -> assertThat(each.roster().stores()).hasSize(NODES));
        assertThat(authority.changes).containsExactly(ProfileRegister.NAME, StorageRoster.REGISTER);
    }

    @Test
    void onlyAFewNodesWatchTheLeaseOfAnUnresponsiveNode() {
        nodes.forEach(each -> each.bootstrapped(List.copyOf(all)));
        for (long silent : all) {
            assertThat(nodes.stream().filter(each -> each.watches(silent))).hasSize(8);
        }
    }
}
