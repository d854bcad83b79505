package dev.casty.cluster.authority.register;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.register.RegisterMessage.Names;
import dev.casty.cluster.authority.register.RegisterMessage.Request;
import dev.casty.cluster.authority.register.RegisterMessage.Response;
import dev.casty.cluster.simulated.Agenda;
import dev.casty.cluster.simulated.CrashJournal;
import dev.casty.cluster.simulated.SimulatedLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests reconfiguration by a node that may be wrong about which voters are available. */
class AmendmentsTest {
    private static final long SECOND = 1_000_000_000;
    private static final long LEG_NANOS = 2_000_000;
    private static final Charter FIRST = Charter.of(List.of(0L, 1L, 2L));

    private final Agenda agenda = new Agenda();
    private final SimulatedLoop loop = new SimulatedLoop(agenda);
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Acceptor> founders = Stream.generate(
                    () -> Acceptor.open(new CrashJournal(agenda, random.split()), loop))
            .limit(3)
            .toList();
    private final RegisterAuthority authority = new RegisterAuthority(7, loop, random, SECOND, this::ask);
    private final Amendments amendments = new Amendments(7, loop, authority, SECOND, this::ask);

    @BeforeEach
    void found() {
        authority.follow(FIRST);
    }

    private void ask(long founder, Charter under, Request request) {
        agenda.after(
                LEG_NANOS,
                () -> founders.get((int) founder)
                        .received(request, answer -> agenda.after(LEG_NANOS, () -> answered(founder, answer))));
    }

    private void answered(long founder, Response answer) {
        if (answer instanceof Names names) {
            amendments.received(founder, names);
        } else {
            authority.received(founder, answer);
        }
    }

    private boolean remove(long founder) {
        var outcomes = new ArrayList<Boolean>();
        amendments.amend(now -> now.without(founder), outcomes::add);
        agenda.runUntil(agenda.now() + 10 * SECOND);
        return outcomes.getFirst();
    }

    @Test
    void aVoterThatDoesNotVoteCanBeRemoved() {
        founders.get(2).votes(false);

        assertThat(remove(2)).isTrue();
        assertThat(authority.charter().stores()).containsExactly(0L, 1L);
    }

    @Test
    void aVoterIsNotRemovedIfTheRestCannotFormAQuorum() {
        founders.get(2).votes(false);

        assertThat(remove(0)).isFalse();
        assertThat(authority.charter()).isEqualTo(FIRST);
    }
}
