package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.CapturedLog;
import dev.casty.testkit.ClusterSimulation;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The log reports ownership changes and missing replicas in a few lines, however many actors there are. */
class OwnershipLogTest {
    private static final int ACTORS = 80;

    @AutoClose
    private final CapturedLog log = new CapturedLog(Level.INFO, "dev.casty.cluster.ownership");

    @Test
    void aFailoverIsLoggedInAggregate() {
        ClusterSimulation.run(1, 3, cluster -> {
            for (int i = 0; i < ACTORS; i++) {
                add(cluster, i);
            }
            var victim = cluster.node(2).nodeId();
            log.clear();
            cluster.kill(2);
            for (int i = 0; i < ACTORS; i++) {
                int number = i;
                eventuallyAnswered(
                        cluster, () -> assertThat(add(cluster, number)).isGreaterThan(1));
            }
            eventually(
                    cluster,
                    () -> assertThat(log.messages())
                            .anySatisfy(each -> assertThat(each)
                                    .contains(
                                            "replicated actor",
                                            "previously on " + victim + ": quorum-3:/tally-",
                                            " more"))
                            .anySatisfy(each -> assertThat(each).contains("copies are missing", "on " + victim)));
            assertThat(log.messages()).hasSizeLessThan(ACTORS / 2);
        });
    }

    private static int add(ClusterSimulation cluster, int number) {
        TallyRef tally =
                cluster.node(0).actor("tally-" + number, TallyRef.spec().scope(ClusterScope.replicas(3)));
        return tally.ask(new Tally.Add(number));
    }
}
