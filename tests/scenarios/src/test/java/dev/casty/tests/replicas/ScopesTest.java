package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.patience.PatientCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A name identifies one durable actor, so spawning it with another scope must not start it with empty state. */
class ScopesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final ClusterScope USUAL = ClusterScope.replicas(2);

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

    private static void assertRejected(ActorSystem node, String name, ClusterScope scope) {
        assertThatThrownBy(() -> jar(node, name, scope).ask(new Jar.Put(1), TIMEOUT))
                .isInstanceOf(UnknownTypeException.class)
                .hasMessageContaining("'" + name + "' has its state in another scope");
    }

    /** Lets every node learn that jars have only the usual scope, so that it stops asking by name. */
    private static void settle(ClusterSimulation cluster) {
        for (int i = 0; i < 20; i++) {
            jar(cluster.node(0), "jar-old" + i, USUAL).ask(new Jar.Put(1), TIMEOUT);
        }
        cluster.advance(Duration.ofSeconds(1));
    }

    @Test
    void aScopeThatAppearsLaterIsFoundAtOnce() {
        Seeds.forEach(
                Depth.of(2, 6, 200),
                seed -> ClusterSimulation.run(seed, 5, cluster -> {
                    settle(cluster);
                    cluster.delay(Duration.ofMillis(1), Duration.ofMillis(40));
                    var spec = JarRef.spec();
                    var later = switch (Math.floorMod(seed, 3)) {
                        case 0 -> spec;
                        case 1 -> spec.scope(ClusterScope.cluster());
                        default -> spec.scope(ClusterScope.replicas(3).consistency(Consistency.ONE));
                    };
                    cluster.node(4).actor("jar-new", later).ask(new Jar.Put(5), TIMEOUT);

                    assertRejected(cluster.node(0), "jar-new", USUAL);
                }));
    }

    @Test
    void aNodeThatRestartsReportsTheScopesInItsJournal() {
        ClusterSimulation.run(1, 3, cluster -> {
            cluster.node(2).actor("jar-local", JarRef.spec()).ask(new Jar.Put(5));
            jar(cluster.node(2), "pot-1", ClusterScope.replicas(3)).ask(new Jar.Put(5), TIMEOUT);
            IntStream.range(0, 3).forEach(cluster::kill);
            IntStream.range(0, 3).forEach(cluster::restart);
            cluster.advance(Duration.ofSeconds(15));

            assertRejected(cluster.node(0), "jar-local", USUAL);
            assertRejected(cluster.node(cluster.join()), "pot-1", USUAL);
        });
    }

    @Test
    void aScopeThatAppearsDuringAPartitionIsFoundOnceItHasHealed() {
        ClusterSimulation.run(1, 3, cluster -> {
            settle(cluster);
            cluster.isolate(2);
            cluster.advance(Duration.ofSeconds(20));
            cluster.node(2).actor("jar-local", JarRef.spec()).ask(new Jar.Put(5));
            cluster.heal();
            cluster.await(
                    TIMEOUT,
                    () -> cluster.node(0).members().size() == 3
                            && cluster.node(1).members().size() == 3);

            assertRejected(cluster.node(0), "jar-local", USUAL);
        });
    }

    @Test
    void aNodeThatHasMissedANewScopeWhileItWasPausedStillFindsIt() {
        ClusterSimulation.run(1, 5, cluster -> {
            settle(cluster);
            cluster.pause(1, true);
            // The announcement reaches the paused node only after the spawns.
            cluster.cut(4, 1);
            var names = IntStream.range(0, 20)
                    .mapToObj(each -> "jar-old" + each + "x")
                    .toList();
            names.forEach(each -> cluster.node(4).actor(each, JarRef.spec()).ask(new Jar.Put(5)));
            var asks = names.stream()
                    .map(each -> jar(cluster.node(1), each, USUAL)
                            .askAsync(new Jar.Put(1))
                            .toCompletableFuture())
                    .toList();
            cluster.heal();
            cluster.pause(1, false);
            cluster.advance(Duration.ofSeconds(10));

            assertThat(asks).allMatch(CompletableFuture::isCompletedExceptionally);
        });
    }

    @Test
    void aPausedNodeDelaysOnlyTheNewActorsWhoseStateItStores() {
        ClusterSimulation.run(1, 8, cluster -> {
            cluster.pause(7, true);
            var asks = IntStream.range(0, 30)
                    .mapToObj(each -> jar(cluster.node(0), "jar-" + each, USUAL)
                            .askAsync(new Jar.Put(1))
                            .toCompletableFuture())
                    .toList();
            cluster.advance(Duration.ofSeconds(1));

            assertThat(asks).filteredOn(Future::isDone).hasSizeGreaterThan(15);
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
