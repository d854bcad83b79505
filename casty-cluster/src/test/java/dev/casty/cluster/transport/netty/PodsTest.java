package dev.casty.cluster.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.transport.TestHosts;
import dev.casty.depth.FreePorts;
import dev.casty.depth.Slow;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests nodes as the pods of a StatefulSet, where the second pod's name doesn't resolve until the first is ready. */
@Slow
class PodsTest {
    private final int[] ports = {FreePorts.reserve(), FreePorts.reserve()};

    private ClusterSystem start(int number) {
        return ClusterSystem.start(ClusterConfig.local()
                .port(ports[number])
                .advertisedHost("pod-" + number + ".pods.test")
                .seeds("pod-0.pods.test:" + ports[0] + ", pod-1.pods.test:" + ports[1])
                .joinTimeout(Duration.ofSeconds(20))
                .build());
    }

    @Test
    void theFirstPodStartsAloneAndTheSecondFindsIt() {
        TestHosts.set("pod-0.pods.test", "127.0.0.1");
        try (var first = start(0)) {
            assertThat(first.members()).hasSize(1);

            TestHosts.set("pod-1.pods.test", "127.0.0.1");
            try (var second = start(1)) {
                assertThat(second.members()).hasSize(2);
                Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> first.members().size() == 2);
            }
        }
    }
}
