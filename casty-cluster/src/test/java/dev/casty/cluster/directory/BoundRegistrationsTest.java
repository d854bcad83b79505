package dev.casty.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.directory.Registration.State;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.simulated.CrashJournal;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.OpenJournal;
import java.util.HashMap;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BoundRegistrationsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Peer SELF = new Peer(new NodeAddress("self", 1), 1);
    private static final Peer OTHER = new Peer(new NodeAddress("other", 1), 2);

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final SimulatedLoop loop = new SimulatedLoop(agenda);

    private BoundRegistrations open(OpenJournal journal, Peer self) {
        return new BoundRegistrations(journal, loop, self, name -> false);
    }

    private static Registration registration(String name, Peer host, long version, State state) {
        return new Registration(name, new EncodedSpec("Safe", new byte[20], true), host, version, state);
    }

    @Test
    void aFailedWriteIsRetried() {
        Seeds.forEach(Depth.scaled(100), seed -> {
            var random = new SplittableRandom(seed);
            var journal = new CrashJournal(agenda, random.split());
            var bindings = open(journal, SELF);
            var expected = new HashMap<String, Registration>();
            for (long version = 1; version < 200; version++) {
                journal.refuse(random.nextInt(3) == 0 ? 0.3 : 0);
                var name = "safe-" + random.nextInt(20);
                var next = registration(name, random.nextBoolean() ? SELF : OTHER, version, State.ACTIVE);
                bindings.persist(next);
                expected.put(name, next);
                agenda.runUntil(agenda.now() + random.nextLong(SECOND / 10));
            }
            journal.refuse(0);
            agenda.runUntil(agenda.now() + 10 * SECOND);
            journal.crash();
            assertThat(open(journal, SELF).all())
                    .as("seed %s", seed)
                    .containsExactlyInAnyOrderElementsOf(expected.values());
        });
    }

    @Test
    void journalSizeDependsOnLiveEntriesNotOnHistory() {
        var journal = new CrashJournal(agenda, new SplittableRandom(1));
        var bindings = open(journal, SELF);
        for (long version = 1; version < 100_000; version += 2) {
            bindings.persist(registration("safe-" + version, SELF, version, State.ACTIVE));
            bindings.persist(registration("safe-" + version, SELF, version + 1, State.GONE));
        }
        int bytes = journal.keys().stream()
                .flatMap(each -> journal.read(each).entries().stream())
                .mapToInt(each -> each.payload().length)
                .sum();
        assertThat(bytes).isLessThan(256 * 17 * 1024);
    }

    @Test
    void localActorsFollowTheJournalToANewAddress() {
        var journal = new CrashJournal(agenda, new SplittableRandom(1));
        var bindings = open(journal, SELF);
        bindings.persist(registration("here", SELF, 1, State.STOPPED));
        bindings.persist(registration("there", OTHER, 1, State.ACTIVE));
        var moved = new Peer(new NodeAddress("moved", 1), 3);
        for (int start = 0; start < 2; start++) {
            assertThat(open(journal, moved).all())
                    .containsExactlyInAnyOrder(
                            registration("here", moved, 2, State.STOPPED),
                            registration("there", OTHER, 1, State.ACTIVE));
        }
    }
}
