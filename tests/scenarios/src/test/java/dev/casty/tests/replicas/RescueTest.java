package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.FreePorts;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.journal.StateForm;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Rescue builds a new cluster from the surviving journals after two of three founders or replicas have lost their
 * disks.
 */
class RescueTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final StateForm form =
            ServiceLoader.load(StateForm.class).findFirst().orElseThrow();
    private final List<ClusterSystem> nodes = new ArrayList<>();
    private final NodeAddress[] founders = Stream.generate(() -> new NodeAddress("127.0.0.1", FreePorts.reserve()))
            .limit(3)
            .toArray(NodeAddress[]::new);

    @AfterEach
    void close() {
        nodes.parallelStream().forEach(each -> ((DefaultClusterSystem) each).closeWithOthers());
        nodes.clear();
    }

    /** Starts the first node and has the others join it. */
    private TallyRef start(MemoryJournal... journals) {
        for (int number = 0; number < journals.length; number++) {
            nodes.add(ClusterSystem.start(PatientCluster.config()
                    .port(number < founders.length ? founders[number].port() : 0)
                    .seeds(founders[0])
                    .founders(founders)
                    .journal(journals[number])
                    .build()));
        }
        TallyRef tally = nodes.getLast().actor("tally", TallyRef.spec().scope(ClusterScope.replicas(3)));
        Awaitility.await().atMost(TIMEOUT).ignoreExceptions().until(() -> tally.ask(new Tally.All()) != null);
        return tally;
    }

    private List<String> rescue(MemoryJournal... journals) {
        var open = Stream.of(journals).map(MemoryJournal::open).toList();
        try {
            return form.rescue(open, true);
        } finally {
            open.forEach(OpenJournal::close);
        }
    }

    @Test
    void aNewClusterResumesFromTheSurvivingJournal() {
        var journals = List.of(new MemoryJournal(), new MemoryJournal(), new MemoryJournal());
        var tally = start(journals.toArray(MemoryJournal[]::new));
        assertThat(tally.ask(new Tally.AddAndTell(7), TIMEOUT)).containsExactly(7L);
        close();

        assertThatThrownBy(() -> rescue(journals.get(0), journals.get(1)))
                .as("two of three can decide")
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("start their nodes");
        assertThat(rescue(journals.get(2)))
                .startsWith("1 replicated actors have a replica here. Any others will start with empty state")
                .contains("1 of them may lack their last changes, because too few replicas are here:");

        var after = start(journals.get(2), new MemoryJournal(), new MemoryJournal());
        assertThat(after.ask(new Tally.AddAndTell(8), TIMEOUT)).containsExactly(7L, 8L);
    }

    @Test
    @Slow
    void actorsThatLostMostReplicasAreRescuedEvenIfTheFoundersSurvive() {
        var journals = Stream.generate(MemoryJournal::new).limit(5).toArray(MemoryJournal[]::new);
        start(journals);
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> nodes.stream()
                        .allMatch(each -> ((DefaultClusterSystem) each).node().rosterSize() == 5));
        tallies().forEach(each -> each.ask(new Tally.AddAndTell(7), TIMEOUT));
        nodes.forEach(each -> ((DefaultClusterSystem) each).kill());
        nodes.clear();

        assertThatThrownBy(() -> rescue(journals)).as("nothing is lost").hasMessageContaining("start their nodes");
        assertThat(rescue(journals[0], journals[1], journals[2]))
                .startsWith("51 replicated actors have a replica here. Any others will start with empty state");

        start(journals[0], journals[1], journals[2]);
        assertThat(tallies())
                .allSatisfy(
                        each -> assertThat(each.ask(new Tally.All(), TIMEOUT)).containsExactly(7L));
    }

    /**
     * Returns enough actors that any two nodes share the replicas of some. Every replica has all acknowledged changes.
     */
    private List<TallyRef> tallies() {
        var spec = TallyRef.spec().scope(ClusterScope.replicas(3).consistency(Consistency.ALL));
        return IntStream.range(0, 50)
                .mapToObj(each -> nodes.getFirst().actor("tally-" + each, spec))
                .toList();
    }
}
