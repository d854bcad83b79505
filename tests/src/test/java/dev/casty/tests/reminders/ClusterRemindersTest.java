package dev.casty.tests.reminders;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Scope;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.reminders.Diary.Later;
import dev.casty.tests.reminders.Diary.Read;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a clustered actor's reminders fire on its current owner, without a message to reactivate it. */
@Slow
class ClusterRemindersTest {
    private static final int NODES = 3;
    private static final Duration LEASE = ClusterConfig.lan().build().lease();

    @BeforeEach
    void clearFiredReminders() {
        Diary.CAME.clear();
    }

    /** The scopes whose actors survive the loss of a node. */
    static Stream<Scope> replicated() {
        return Stream.of(
                ClusterScope.replicas(NODES),
                ClusterScope.replicas(NODES).consistency(Consistency.ONE),
                ClusterScope.singleton());
    }

    static Stream<Scope> all() {
        return Stream.concat(
                replicated(),
                Stream.of(ClusterScope.cluster(), ClusterScope.replicas(NODES).consistency(Consistency.ALL)));
    }

    private static DiaryRef ada(ClusterSimulation simulation, int node, Scope scope) {
        return simulation.node(node).actor("ada", DiaryRef.spec("Ada").scope(scope));
    }

    @ParameterizedTest
    @MethodSource("replicated")
    void aReminderFiresAfterItsNodeHasDied(Scope scope) {
        for (int killed = 0; killed < NODES; killed++) {
            int dead = killed;
            Diary.CAME.clear();
            ClusterSimulation.run(1, NODES, simulation -> {
                ada(simulation, 0, scope).ask(new Later("tea", Duration.ofMinutes(1), "tea"));
                simulation.advance(Duration.ofSeconds(20));
                simulation.kill(dead);
                simulation.advance(Duration.ofSeconds(38));
                assertThat(Diary.CAME).isEmpty();
                simulation.advance(Duration.ofSeconds(10));
                assertThat(Diary.CAME).containsExactly("tea");
            });
        }
    }

    @Test
    void aReminderInASharedJournalFiresAfterItsNodeHasDied() {
        for (int killed = 0; killed < NODES; killed++) {
            int dead = killed;
            Diary.CAME.clear();
            ClusterSimulation.runWithSharedJournal(1, NODES, simulation -> {
                ada(simulation, 0, ClusterScope.cluster()).ask(new Later("tea", Duration.ofMinutes(1), "tea"));
                simulation.advance(Duration.ofSeconds(20));
                simulation.kill(dead);
                simulation.advance(Duration.ofSeconds(38));
                assertThat(Diary.CAME).isEmpty();
                simulation.advance(Duration.ofSeconds(10));
                assertThat(Diary.CAME).containsExactly("tea");
            });
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 300, 600})
    void remindersFireAfterASharedJournalOutageDuringShardHandover(int millisAfterTheJoin) {
        int diaries = 40;
        ClusterSimulation.runWithSharedJournal(1, NODES, simulation -> {
            var spec = DiaryRef.spec("Ada").scope(ClusterScope.cluster());
            for (int each = 0; each < diaries; each++) {
                simulation.node(0).actor("ada-" + each, spec).ask(new Later("tea", Duration.ofSeconds(30), "tea"));
            }
            simulation.advance(Duration.ofSeconds(10));
            simulation.join();
            simulation.advance(Duration.ofMillis(millisAfterTheJoin));
            simulation.stopJournal(true);
            simulation.advance(Duration.ofSeconds(30));
            simulation.stopJournal(false);
            // Ten leases until the previous owner is asked, and two for leases to start and shards to move.
            simulation.advance(LEASE.multipliedBy(12));
            assertThat(Diary.CAME).hasSize(diaries);
        });
    }

    @ParameterizedTest
    @MethodSource("all")
    void aReminderFiresAfterAFullClusterRestart(Scope scope) {
        ClusterSimulation.run(1, NODES, simulation -> {
            ada(simulation, 0, scope).ask(new Later("tea", Duration.ofMinutes(1), "tea"));
            simulation.advance(Duration.ofSeconds(20));
            IntStream.range(0, NODES).forEach(simulation::kill);
            IntStream.range(0, NODES).forEach(simulation::restart);
            simulation.advance(Duration.ofMinutes(1));
            assertThat(Diary.CAME).containsExactly("tea");
            assertThat(ada(simulation, 1, scope).ask(new Read())).containsExactly("will tea", "Ada: tea");
        });
    }

    private static AgendaRef agenda(ClusterSimulation simulation, int node) {
        var scope = ClusterScope.replicas(NODES).consistency(Consistency.ONE);
        return simulation.node(node).actor("agenda", AgendaRef.spec().scope(scope));
    }

    @Test
    void remindersSetOnBothSidesOfAPartitionFire() {
        ClusterSimulation.run(1, NODES, simulation -> {
            agenda(simulation, 0).ask(new Agenda.Plan("tea", Duration.ofMinutes(10)));
            agenda(simulation, 0).ask(new Agenda.Plan("walk", Duration.ofMinutes(10)));
            simulation.advance(Duration.ofSeconds(5));
            simulation.isolate(2);
            simulation.advance(Duration.ofSeconds(60));
            agenda(simulation, 0).ask(new Agenda.Plan("cake", Duration.ofMinutes(5)));
            agenda(simulation, 2).ask(new Agenda.Plan("nap", Duration.ofMinutes(5)));
            agenda(simulation, 2).ask(new Agenda.Drop("walk"));
            simulation.heal();
            simulation.advance(Duration.ofMinutes(12));
            assertThat(agenda(simulation, 1).ask(new Agenda.Look())).containsExactly("cake", "nap", "tea");
        });
    }

    @Test
    void aLocalActorsReminderFiresAfterItsNodeRestarts() {
        ClusterSimulation.run(1, NODES, simulation -> {
            simulation.node(0).actor("ada", DiaryRef.spec("Ada")).ask(new Later("tea", Duration.ofMinutes(1), "tea"));
            simulation.kill(0);
            simulation.restart(0);
            simulation.advance(Duration.ofMinutes(1));
            assertThat(Diary.CAME).containsExactly("tea");
        });
    }
}
