package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Health;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node reports the members that lack a feature, but only once it uses the feature. */
class OlderMemberTest {
    private static void restart(ClusterSimulation cluster, int protocol) {
        cluster.leave(1);
        SimulationInternals.limitProtocol(cluster, 1, protocol);
        cluster.restart(1);
        cluster.advance(Duration.ofSeconds(10));
    }

    private static List<String> reasons(ClusterSimulation cluster) {
        return cluster.node(0).health().reasons().stream()
                .map(Health.Reason::text)
                .toList();
    }

    @Test
    void aCallWithoutADeadlineIsAWarningUntilAllMembersAreUpgraded() {
        ClusterSimulation.run(1, 3, cluster -> {
            restart(cluster, 1);
            var node = cluster.node(0);
            var agency = node.actor("agency", AgencyRef.spec(2));
            agency.once("first").ask(new Agency.Book("by hand"));
            assertThat(reasons(cluster)).as("protocol 1 has once requests").isEmpty();

            var itinerary = node.actor("trip", TripRef.spec()).once("plan").ask(new Trip.Plan("trip", List.of(agency)));

            assertThat(itinerary.isBooked()).isTrue();
            assertThat(node.health().ready()).isTrue();
            assertThat(reasons(cluster))
                    .singleElement()
                    .asString()
                    .contains("[" + cluster.node(1).nodeId() + "]", "calls without a deadline", "Finish the upgrade");

            restart(cluster, 2);
            assertThat(reasons(cluster)).isEmpty();
        });
    }
}
