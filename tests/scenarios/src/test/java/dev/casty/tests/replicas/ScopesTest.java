package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A name identifies one durable actor, so spawning it with another scope must not start it with empty state. */
class ScopesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final List<ClusterScope> SCOPES = List.of(
            ClusterScope.replicas(2),
            ClusterScope.replicas(3),
            ClusterScope.replicas(3).consistency(Consistency.ALL),
            ClusterScope.replicas(2).consistency(Consistency.ONE),
            ClusterScope.cluster(),
            ClusterScope.singleton());

    private static JarRef jar(ActorSystem system, String name, ClusterScope scope) {
        return system.actor(name, JarRef.spec().scope(scope));
    }

    @Test
    void aSpawnWithAnotherScopeIsRejectedAndTheStateIsKept() {
        ClusterSimulation.run(1, 3, cluster -> {
            for (int i = 0; i < SCOPES.size(); i++) {
                var name = "jar-" + i;
                var own = jar(cluster.node(0), name, SCOPES.get(i));
                assertThat(own.ask(new Jar.Put(5), TIMEOUT)).isEqualTo(5);
                for (int other = 0; other < SCOPES.size(); other++) {
                    if (other != i) {
                        var wrong = jar(cluster.node(other % 3), name, SCOPES.get(other));
                        assertThatThrownBy(() -> wrong.ask(new Jar.Put(1), TIMEOUT))
                                .as("%s after %s", SCOPES.get(other), SCOPES.get(i))
                                .isInstanceOf(UnknownTypeException.class)
                                .hasMessageContaining("'" + name + "' has its state in another scope, as ")
                                .hasMessageContaining("ctx.deleteState()");
                    }
                }
                assertThat(own.ask(new Jar.Put(1), TIMEOUT)).isEqualTo(6);
            }
        });
    }

    @Test
    void theScopeCanBeChangedAsTheErrorMessageDescribes() {
        ClusterSimulation.run(1, 3, cluster -> {
            var old = jar(cluster.node(0), "jar", ClusterScope.replicas(2));
            old.ask(new Jar.Put(5), TIMEOUT);
            int coins = old.ask(new Jar.Break(), TIMEOUT);
            eventually(
                    cluster,
                    UnknownTypeException.class,
                    () -> assertThat(jar(cluster.node(1), "jar", ClusterScope.replicas(3))
                                    .ask(new Jar.Put(coins)))
                            .isEqualTo(5));
        });
    }

    @Test
    void localStateIsFoundWhenItsSystemJoinsACluster() {
        var journal = new MemoryJournal();
        try (var system = ActorSystem.builder().journal(journal).build()) {
            system.actor("jar", JarRef.spec()).ask(new Jar.Put(5));
        }
        var first = PatientCluster.config();
        try (var former = ClusterSystem.start(first.journal(journal).build());
                var joined = ClusterSystem.start(PatientCluster.config()
                        .seeds(former.nodeId())
                        .journal(new MemoryJournal())
                        .build())) {
            for (var each : List.of(joined, former)) {
                assertThatThrownBy(
                                () -> jar(each, "jar", ClusterScope.cluster()).ask(new Jar.Put(1), TIMEOUT))
                        .isInstanceOf(UnknownTypeException.class)
                        .hasMessageContaining("as /jar on " + former.nodeId());
            }
            assertThat(former.actor("jar", JarRef.spec()).ask(new Jar.Put(1))).isEqualTo(6);
        }
    }

    @Test
    void nonDurableActorsAndOtherClassesDoNotConflict() {
        ClusterSimulation.run(1, 2, cluster -> {
            var system = cluster.node(0);
            jar(system, "jar", ClusterScope.replicas(2)).ask(new Jar.Put(5), TIMEOUT);
            var forgetful = JarRef.spec().durable(false).scope(ClusterScope.cluster());
            assertThat(system.actor("jar", forgetful).ask(new Jar.Put(1), TIMEOUT))
                    .isOne();
            var tally = TallyRef.spec().scope(ClusterScope.replicas(2).consistency(Consistency.ONE));
            assertThat(system.actor("jar", tally).ask(new Tally.All(), TIMEOUT)).isEmpty();
        });
    }
}
