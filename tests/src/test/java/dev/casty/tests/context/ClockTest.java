package dev.casty.tests.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests the clock that actors see. */
class ClockTest {
    private static Instant timeOf(ActorSystem system) {
        var puppet = system.actor("puppet", PuppetRef.spec(new Script()));
        return (Instant) puppet.ask(new Puppet.Compute(ctx -> ctx.clock().instant()));
    }

    @Test
    void actorsInASimulationUseVirtualTime() {
        Simulation.run(1, sim -> {
            var before = timeOf(sim.system());
            sim.advance(Duration.ofMinutes(30));
            assertThat(Duration.between(before, timeOf(sim.system()))).isEqualTo(Duration.ofMinutes(30));
            sim.setClock(Duration.ofHours(-1));
            assertThat(sim.system().clock().instant()).isBefore(before);
        });
    }

    @Test
    void nodesOfASimulatedClusterUseVirtualTime() {
        ClusterSimulation.run(1, 1, cluster -> {
            var before = timeOf(cluster.node(0));
            cluster.advance(Duration.ofMinutes(1));
            assertThat(timeOf(cluster.node(0))).isAfterOrEqualTo(before.plus(Duration.ofMinutes(1)));
        });
    }

    @Test
    void actorsOutsideASimulationUseTheSystemClock() {
        try (var system = ActorSystem.create()) {
            var before = Instant.now();
            assertThat(timeOf(system)).isBetween(before, Instant.now());
        }
    }
}
