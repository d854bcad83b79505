package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.FreePorts;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Founders start to assign owners once all of them have met. */
@Slow
class FoundersTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<ClusterSystem> systems = new ArrayList<>();
    private String[] founders =
            Stream.generate(() -> "127.0.0.1:" + FreePorts.reserve()).limit(3).toArray(String[]::new);

    @AfterEach
    void close() {
        systems.reversed().forEach(ClusterSystem::close);
    }

    private ClusterSystem start(int port, MemoryJournal journal) {
        var config = PatientCluster.config().port(port).founders(founders).journal(journal);
        if (!systems.isEmpty()) {
            config.seeds(systems.getFirst().address());
        }
        var system = ClusterSystem.start(config.build());
        systems.add(system);
        return system;
    }

    private ClusterSystem startFounder(int number) {
        return start(Integer.parseInt(founders[number].split(":")[1]), new MemoryJournal());
    }

    private static TallyRef tally(ClusterSystem system) {
        return system.actor("tally", TallyRef.spec().scope(ClusterScope.replicas(3)));
    }

    @Test
    void replicatedActorsAreAvailableOnceAllFoundersHaveMet() {
        ClusterSimulation.runFromNothing(1, 3, cluster -> {
            var first = tally(cluster.await(cluster.start(0)));
            cluster.await(cluster.start(1));
            assertThatThrownBy(() -> first.ask(new Tally.Add(1), TIMEOUT))
                    .as("one founder is not there yet")
                    .isInstanceOf(QuorumUnavailableException.class)
                    .hasMessageContaining("the founders [node-");
            cluster.await(cluster.start(2));
            eventuallyAnswered(
                    cluster, () -> assertThat(first.ask(new Tally.All())).isEmpty());
            first.ask(new Tally.Add(7));
            var other = cluster.node(cluster.join());
            eventuallyAnswered(
                    cluster,
                    () -> assertThat(tally(other).ask(new Tally.All()))
                            .as("a node that is no founder")
                            .containsExactly(7L));
        });
    }

    @Test
    void foundersMayBeListedUnderOtherHostNames() {
        founders = Stream.of(founders)
                .map(each -> each.replace("127.0.0.1", "localhost"))
                .toArray(String[]::new);
        for (int number = 0; number < founders.length; number++) {
            startFounder(number);
        }
        Awaitility.await()
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(tally(systems.getLast()).ask(new Tally.Add(7)))
                        .isEqualTo(1));
    }

    @Test
    void theSeedsAreTheFoundersUnlessOthersAreNamed() {
        var journals = Stream.of(founders).map(_ -> new MemoryJournal()).toList();
        for (int round = 1; round <= 2; round++) {
            startSeeds(journals);
            int expected = round;
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(tally(systems.getLast()).ask(new Tally.All()))
                            .hasSize(expected - 1));
            assertThat(tally(systems.getFirst()).ask(new Tally.Add(round), TIMEOUT))
                    .isEqualTo(round);
            systems.parallelStream().forEach(ClusterSystem::close);
            systems.clear();
        }
    }

    @Test
    void aSeedWithANewDiskBecomesAFounderAgainWithoutAnyAsk() {
        startSeeds(Stream.of(founders).map(_ -> new MemoryJournal()).toList());
        Awaitility.await()
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> tally(systems.getFirst()).ask(new Tally.Add(1)) == 1);
        systems.remove(2).close();
        systems.add(ClusterSystem.start(PatientCluster.config()
                .port(Integer.parseInt(founders[2].split(":")[1]))
                .seeds(founders)
                .journal(new MemoryJournal())
                .build()));
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> ((DefaultClusterSystem) systems.getFirst()).node().liveFounders() == founders.length);
    }

    private void startSeeds(List<MemoryJournal> journals) {
        var starting = IntStream.range(0, founders.length)
                .mapToObj(number -> PatientCluster.config()
                        .port(Integer.parseInt(founders[number].split(":")[1]))
                        .seeds(founders)
                        .journal(journals.get(number))
                        .build())
                .map(config ->
                        CompletableFuture.supplyAsync(() -> ClusterSystem.start(config), Thread::startVirtualThread))
                .toList();
        starting.forEach(each -> systems.add(each.join()));
    }

    @Test
    void aSeedWithoutAJournalCannotBeAFounder() {
        var config = PatientCluster.config()
                .port(Integer.parseInt(founders[0].split(":")[1]))
                .seeds(founders);
        systems.add(ClusterSystem.start(config.build()));
        assertThatThrownBy(() -> tally(systems.getFirst()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("so it needs a journal");
    }

    @Test
    void withoutFoundersAReplicatedSpawnFailsWithInstructions() {
        var system = ClusterSystem.start(
                PatientCluster.config().advertisedHost("127.0.0.1").build());
        systems.add(system);
        assertThatThrownBy(() -> tally(system))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("Tally")
                .hasMessageContaining(".founders(\"node-1:7100\"");
    }

    @Test
    void aDevelopmentNodeUsesAsManyReplicasAsAreAvailable() {
        var first = ClusterSystem.start(PatientCluster.config().build());
        systems.add(first);
        assertThat(tally(first).ask(new Tally.Add(7), TIMEOUT)).isEqualTo(1);
        var second = ClusterSystem.start(
                PatientCluster.config().seeds(first.address()).build());
        systems.add(second);
        assertThat(tally(second).ask(new Tally.Add(8), TIMEOUT))
                .as("the same actor, from another node")
                .isEqualTo(2);
        assertThatThrownBy(() -> first.actor("beacon", TallyRef.spec().scope(ClusterScope.singleton())))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("needs founders to agree on its owner");
    }

    @Test
    void consistencyOneNeedsNoFounders() {
        founders = new String[0];
        var nodes = List.of(start(0, new MemoryJournal()), start(0, new MemoryJournal()));
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> nodes.stream().allMatch(each -> each.members().size() == nodes.size()));
        var scope = ClusterScope.replicas(2).consistency(Consistency.ONE);
        for (int i = 0; i < 10; i++) {
            for (int node = 0; node < nodes.size(); node++) {
                CounterRef counter =
                        nodes.get(node).actor("counter-" + i, CounterRef.spec().scope(scope));
                assertThat(counter.ask(new Counter.Add(1))).isEqualTo(node + 1);
            }
        }
    }

    @Test
    void aFounderRequiresAJournal() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterConfig.lan().founders("127.0.0.1:7100").build())
                .withMessageContaining("must persist its votes")
                .withMessageContaining("journal(FileJournal.at(path))");
    }

    @Test
    void foundersMustBeOneToFiveDistinctNodes() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterConfig.lan().founders("a:1", "a:1").build())
                .withMessageContaining("at most 5 distinct addresses");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterConfig.lan()
                        .founders("a:1", "b:1", "c:1", "d:1", "e:1", "f:1")
                        .build())
                .withMessageContaining("at most 5 distinct addresses");
    }
}
