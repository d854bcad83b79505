package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.FreePorts;
import dev.casty.depth.Jvm;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.tool.Main;
import dev.casty.tests.patience.PatientCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code casty-journal rescue} after two of three disks are lost. {@link RescueTest} covers the cases that it
 * rejects.
 */
@Slow
class RescueCommandTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path disks;

    private final List<ClusterSystem> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.parallelStream().forEach(each -> ((DefaultClusterSystem) each).closeWithOthers());
        nodes.clear();
    }

    private static List<NodeAddress> freeAddresses() {
        return Stream.generate(() -> new NodeAddress("127.0.0.1", FreePorts.reserve()))
                .limit(3)
                .toList();
    }

    private void start(List<NodeAddress> founders, int number, String disk) {
        nodes.add(ClusterSystem.start(PatientCluster.config()
                .port(founders.get(number).port())
                .seeds(founders.toArray(NodeAddress[]::new))
                .founders(founders.toArray(NodeAddress[]::new))
                .journal(FileJournal.at(disks.resolve(disk)))
                .build()));
    }

    private TallyRef tally() {
        TallyRef tally = nodes.getLast().actor("tally", TallyRef.spec().scope(ClusterScope.replicas(3)));
        Awaitility.await().atMost(TIMEOUT).ignoreExceptions().until(() -> tally.ask(new Tally.All()) != null);
        return tally;
    }

    private static String run(String... arguments) throws IOException, InterruptedException {
        return Jvm.of(Main.class).run(arguments).requireSuccess();
    }

    @Test
    void theNewClusterHasTheChangesOfTheSurvivingDisk() throws Exception {
        var founders = freeAddresses();
        for (int i = 0; i < 3; i++) {
            start(founders, i, "disk-" + i);
        }
        assertThat(tally().ask(new Tally.AddAndTell(7), TIMEOUT)).containsExactly(7L);
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> nodes.stream()
                        .allMatch(each -> ((DefaultClusterSystem) each).node().rosterSize() == 3));
        close();

        var named = founders.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
        var left = disks.resolve("disk-2").toString();
        assertThat(run("rescue", named, left)).contains("Nothing was changed yet");
        assertThat(run("rescue", named, left, "--yes")).contains("is now the only founder");

        start(founders, 2, "disk-2");
        start(founders, 0, "new-0");
        start(founders, 1, "new-1");
        assertThat(tally().ask(new Tally.AddAndTell(8), TIMEOUT)).containsExactly(7L, 8L);
    }
}
