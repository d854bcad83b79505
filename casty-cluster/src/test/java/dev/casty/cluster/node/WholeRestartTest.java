package dev.casty.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.transport.TestHosts;
import dev.casty.depth.FreePorts;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restarts both founders of a StatefulSet, whose second pod has no name until the first is ready. */
@Slow
@Timeout(120)
class WholeRestartTest {
    /** The join timeout of a restart, so that a node that waits for the other seed never starts. */
    private static final Duration FOREVER = Duration.ofDays(1);

    private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(1);
    private static final String LOOPBACK = "127.0.0.1";

    private final String service = "shop-" + UUID.randomUUID() + ".test";
    private final int[] ports = {FreePorts.reserve(), FreePorts.reserve()};
    private final List<DefaultClusterSystem> nodes = new ArrayList<>();

    @TempDir
    Path disks;

    @BeforeEach
    void startCluster() {
        List.of(service, host(0), host(1)).forEach(each -> TestHosts.set(each, LOOPBACK));
        awaitLease(startPod(0, JOIN_TIMEOUT), startPod(1, JOIN_TIMEOUT));
    }

    @AfterEach
    void killNodes() {
        nodes.stream().filter(each -> !each.node().wiring().isClosing()).forEach(DefaultClusterSystem::kill);
    }

    @Test
    void theFirstPodDoesNotWaitForAPodThatDoesNotExist() {
        deletePods();

        var first = startPod(0, FOREVER);

        assertThat(first.members()).hasSize(1);
        TestHosts.set(host(1), LOOPBACK);
        awaitLease(first, startPod(1, FOREVER));
    }

    @Test
    void theFirstPodWaitsToBeFoundByAMemberOutsideTheService() {
        var outsider = start(config().port(0).joinTimeout(JOIN_TIMEOUT));
        await().atMost(JOIN_TIMEOUT).until(() -> outsider.node().rosterSize() == 3);
        deletePods();

        var first = startPod(0, FOREVER);

        assertThat(first.node().replicas().remembersOnlyFounders()).isFalse();
        assertThat(first.node().members()).contains(outsider.node().self());
    }

    private void deletePods() {
        nodes.subList(0, 2).forEach(DefaultClusterSystem::kill);
        TestHosts.set(host(1));
    }

    private static void awaitLease(DefaultClusterSystem... founders) {
        for (var each : founders) {
            await().atMost(JOIN_TIMEOUT)
                    .until(each.node().wiring().sharding.owners().lease()::wasHeld);
        }
    }

    private DefaultClusterSystem startPod(int number, Duration joinTimeout) {
        return start(config().port(ports[number])
                .advertisedHost(host(number))
                .joinTimeout(joinTimeout)
                .journal(FileJournal.at(disks.resolve("pod-" + number))));
    }

    private DefaultClusterSystem start(ClusterConfig.Builder config) {
        nodes.add((DefaultClusterSystem) ClusterSystem.start(config.build()));
        return nodes.getLast();
    }

    private ClusterConfig.Builder config() {
        String[] pods = {host(0) + ":" + ports[0], host(1) + ":" + ports[1]};
        return ClusterConfig.local().seeds(pods).founders(pods);
    }

    private String host(int number) {
        return "pod-" + number + "." + service;
    }
}
