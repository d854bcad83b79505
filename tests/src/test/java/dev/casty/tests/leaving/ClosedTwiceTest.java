package dev.casty.tests.leaving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Containers close what has been closed already. */
class ClosedTwiceTest {
    @Test
    @Timeout(120)
    void aNodeThatHasLeftDoesNotWaitToLeaveOnceMore() {
        try (var cluster = PatientCluster.start(3, each -> each.leaveTimeout(Duration.ofHours(1)))) {
            TillRef till = cluster.node(0).actor("till", TillRef.spec().scope(ClusterScope.replicas(3)));
            till.ask(new Till.Order(1));

            cluster.node(2).close();
            cluster.node(2).close();

            assertThat(cluster.node(0).members()).hasSize(2);
        }
    }
}
