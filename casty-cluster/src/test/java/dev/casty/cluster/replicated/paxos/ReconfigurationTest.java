package dev.casty.cluster.replicated.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.replicated.paxos.PaxosMessage.Names;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Request;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Response;
import dev.casty.cluster.simulated.CrashJournal;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.storage.VoterConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests reconfiguration by a node that may be wrong about which voters are available. */
class ReconfigurationTest {
    private static final long SECOND = 1_000_000_000;
    private static final long LEG_NANOS = 2_000_000;
    private static final VoterConfig FIRST = VoterConfig.of(List.of(0L, 1L, 2L));

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final SimulatedLoop loop = new SimulatedLoop(agenda);
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Acceptor> founders = Stream.generate(
                    () -> new Acceptor(new CrashJournal(agenda, random.split()), loop))
            .limit(3)
            .toList();
    private final Proposer proposer = new Proposer(7, loop, random, SECOND, _ -> false, this::ask);
    private final Reconfiguration reconfiguration = new Reconfiguration(7, loop, proposer, SECOND, this::ask);

    @BeforeEach
    void bootstrap() {
        proposer.adopt(FIRST);
    }

    private void ask(long founder, VoterConfig under, Request request) {
        agenda.after(
                LEG_NANOS,
                () -> founders.get((int) founder)
                        .received(request, answer -> agenda.after(LEG_NANOS, () -> answered(founder, answer))));
    }

    private void answered(long founder, Response answer) {
        if (answer instanceof Names names) {
            reconfiguration.received(founder, names);
        } else {
            proposer.received(founder, answer);
        }
    }

    private boolean remove(long founder) {
        var outcomes = new ArrayList<Boolean>();
        reconfiguration.reconfigure(onRead -> onRead.accept(true), now -> now.without(founder), outcomes::add);
        agenda.runUntil(agenda.now() + 10 * SECOND);
        return outcomes.getFirst();
    }

    @Test
    void aVoterThatDoesNotVoteCanBeRemoved() {
        founders.get(2).setVoting(false);

        assertThat(remove(2)).isTrue();
        assertThat(proposer.config().voters()).containsExactly(0L, 1L);
    }

    @Test
    void aChangeFailsIfItsInputsCannotBeRead() {
        var changed = new ArrayList<Boolean>();

        reconfiguration.reconfigure(onRead -> onRead.accept(false), now -> now.without(2), changed::add);
        agenda.runUntil(10 * SECOND);

        assertThat(changed).containsExactly(false);
        assertThat(proposer.config()).isEqualTo(FIRST);
    }

    @Test
    void aFenceCancelsAChangeThatWasPlannedBeforeIt() {
        var planned = new ArrayList<Consumer<Boolean>>();
        var changed = new ArrayList<Boolean>();
        var fenced = new ArrayList<Boolean>();
        reconfiguration.reconfigure(planned::add, now -> now.without(2), changed::add);
        agenda.runUntil(SECOND);

        new Reconfiguration(8, loop, proposer, SECOND, this::ask).fence(fenced::add);
        agenda.runUntil(2 * SECOND);
        planned.getFirst().accept(true);
        agenda.runUntil(10 * SECOND);

        assertThat(fenced).containsExactly(true);
        assertThat(changed).containsExactly(false);
        assertThat(proposer.config()).isEqualTo(FIRST);
        assertThat(remove(2)).as("a change that starts after the fence").isTrue();
    }

    @Test
    void aVoterIsNotRemovedIfTheRestCannotFormAQuorum() {
        founders.get(2).setVoting(false);

        assertThat(remove(0)).isFalse();
        assertThat(proposer.config()).isEqualTo(FIRST);
    }
}
