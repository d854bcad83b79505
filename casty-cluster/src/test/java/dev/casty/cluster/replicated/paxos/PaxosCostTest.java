package dev.casty.cluster.replicated.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Accept;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Prepare;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ReadValue;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Request;
import dev.casty.cluster.simulated.CrashJournal;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.storage.VoterConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks the message cost of common operations, since every node frequently renews its lease and reads the roster. */
class PaxosCostTest {
    private static final int FOUNDERS = 5;
    private static final int NODES = 30;
    private static final long LEG_NANOS = 2_000_000;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Acceptor> founders = new ArrayList<>();
    private final List<Class<?>> asked = new ArrayList<>();
    private final VoterConfig config;

    PaxosCostTest() {
        var stores = new ArrayList<Long>();
        for (long each = 0; each < FOUNDERS; each++) {
            founders.add(new Acceptor(new CrashJournal(agenda, random.split()), new SimulatedLoop(agenda)));
            stores.add(each);
        }
        config = VoterConfig.of(stores);
    }

    private Proposer node(long number) {
        var loop = new SimulatedLoop(agenda);
        var proposer = new Proposer[1];
        proposer[0] = new Proposer(
                number << Integer.SIZE,
                loop,
                random.split(),
                TimeUnit.MINUTES.toNanos(1),
                name -> false,
                (to, _, request) -> {
                    asked.add(request.getClass());
                    ask(to, request, proposer);
                });
        proposer[0].adopt(config);
        return proposer[0];
    }

    private void ask(long founder, Request request, Proposer[] asker) {
        agenda.after(
                LEG_NANOS,
                () -> founders.get((int) founder)
                        .received(
                                request, answer -> agenda.after(LEG_NANOS, () -> asker[0].received(founder, answer))));
    }

    private Register await(CompletableFuture<Register> result) {
        for (int legs = 0; !result.isDone() && legs < 1_000; legs++) {
            agenda.runUntil(agenda.now() + LEG_NANOS);
        }
        return result.join();
    }

    private Set<Class<?>> askedSince(Runnable task) {
        asked.clear();
        task.run();
        return new HashSet<>(asked);
    }

    @Test
    void readingAChosenValueCausesNoWrites() {
        var written = await(node(1).change("lease", 0, new byte[] {1}));
        agenda.runUntil(agenda.now() + TimeUnit.SECONDS.toNanos(1)); // Let the slower acceptors catch up.
        var reader = node(2);
        assertThat(askedSince(() -> assertThat(await(reader.read("lease"))).isEqualTo(written)))
                .containsExactly(ReadValue.class);
        assertThat(askedSince(() -> assertThat(await(reader.read("another"))).isEqualTo(Register.EMPTY)))
                .containsExactly(ReadValue.class);
    }

    /** Otherwise an older round could still succeed without the new voters noticing. */
    @Test
    void aReadForNewVotersRunsAFullRound() {
        await(node(1).change("lease", 0, new byte[] {1}));
        assertThat(askedSince(() -> await(node(2).readWithRound("lease")))).contains(Prepare.class);
    }

    @Test
    void aRepeatedChangeSkipsThePreparePhase() {
        var node = node(1);
        assertThat(askedSince(() -> await(node.change("lease", 0, new byte[] {1}))))
                .containsExactlyInAnyOrder(Prepare.class, Accept.class);
        assertThat(askedSince(() -> await(node.change("lease", 1, new byte[] {2}))))
                .containsExactly(Accept.class);
        var other = node(2);
        assertThat(await(other.change("lease", 2, new byte[] {3})).version()).isEqualTo(3);
        assertThat(await(node.change("lease", 2, new byte[] {4})).value())
                .as("of the other node, which was first")
                .containsExactly(3);
    }

    @Test
    void competingProposersAllMakeProgress() {
        var done = new ArrayList<Integer>();
        for (int each = 1; each <= NODES; each++) {
            add(node(each), (byte) each, done);
        }
        agenda.runUntil(TimeUnit.SECONDS.toNanos(5));
        assertThat(done).hasSize(NODES);
    }

    private void add(Proposer node, byte number, List<Integer> done) {
        node.read("list").thenAccept(list -> {
            var all = new TreeSet<Byte>();
            for (byte each : list.value()) {
                all.add(each);
            }
            if (!all.add(number)) {
                done.add((int) number);
                return;
            }
            var next = new byte[all.size()];
            int size = 0;
            for (byte each : all) {
                next[size++] = each;
            }
            node.change("list", list.version(), next).thenAccept(_ -> add(node, number, done));
        });
    }
}
