package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.ActorSpec;
import dev.casty.ActorStoppedException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Durable children of a replicated actor run on their parent's node, and their state is replicated like the parent's.
 */
class ChildrenTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final ActorSpec<AbacusRef> MANY =
            AbacusRef.spec().scope(ClusterScope.replicas(2).consistency(Consistency.ONE));
    private static final List<String> NAMES =
            IntStream.range(0, 20).mapToObj(each -> "abacus-" + each).toList();

    static List<ClusterScope> scopes() {
        return List.of(ClusterScope.replicas(3), ClusterScope.replicas(3).consistency(Consistency.ONE));
    }

    static List<ClusterScope> allScopes() {
        return Stream.concat(Stream.of(ClusterScope.cluster()), scopes().stream())
                .toList();
    }

    /** Starts enough actors, each with one number, that some will move to any node that joins. */
    private static void startMany(ClusterSimulation cluster) {
        NAMES.forEach(each -> cluster.node(0).actor(each, MANY).ask(new Abacus.Add("tally", 1)));
        cluster.advance(LONG);
    }

    private static AbacusRef abacus(ClusterSimulation cluster, int node, ClusterScope scope) {
        return cluster.node(node).actor("abacus", AbacusRef.spec().scope(scope));
    }

    /** Returns the node on which the actor runs. */
    private static int host(ClusterSimulation cluster, AbacusRef ref) {
        var id = ref.ask(new Abacus.Where());
        return IntStream.range(0, cluster.size())
                .filter(each -> cluster.node(each).nodeId().equals(id))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("scopes")
    void acknowledgedChangesOfAChildSurviveFailover(ClusterScope scope) {
        ClusterSimulation.run(1, 3, cluster -> {
            var ref = abacus(cluster, 0, scope);
            ref.ask(new Abacus.Add("tally", 1));
            assertThat(ref.ask(new Abacus.Add("tally", 2))).containsExactly(1L, 2L);
            cluster.advance(LONG);
            int host = host(cluster, ref);
            cluster.kill(host);
            cluster.advance(LONG);
            var other = abacus(cluster, (host + 1) % 3, scope);
            assertThat(other.ask(new Abacus.Add("tally", 3))).containsExactly(1L, 2L, 3L);
        });
    }

    @ParameterizedTest
    @MethodSource("allScopes")
    void aChildWhoseStateWasDeletedStartsEmpty(ClusterScope scope) {
        ClusterSimulation.run(1, 3, cluster -> {
            var ref = abacus(cluster, 0, scope);
            ref.ask(new Abacus.Add("tally", 1));
            ref.ask(new Abacus.Delete("tally"));
            cluster.advance(LONG);
            assertThat(ref.ask(new Abacus.Add("tally", 2))).containsExactly(2L);
            assertThat(ref.ask(new Abacus.Add("tally", 3))).containsExactly(2L, 3L);
        });
    }

    @ParameterizedTest
    @MethodSource("allScopes")
    void childrenRecoverWhenTheirParentIsRestarted(ClusterScope scope) {
        ClusterSimulation.run(1, 3, cluster -> {
            var ref = abacus(cluster, 0, scope);
            ref.ask(new Abacus.Add("tally", 1));
            assertThatThrownBy(() -> ref.ask(new Abacus.Fail())).isInstanceOf(ActorFailedException.class);
            assertThat(ref.ask(new Abacus.Add("tally", 2))).containsExactly(1L, 2L);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theLastWriterWinsBetweenTwoVersionsOfAChild(int last) {
        ClusterSimulation.run(1, 2, cluster -> {
            var scope = ClusterScope.replicas(2).consistency(Consistency.ONE);
            var refs = List.of(abacus(cluster, last, scope), abacus(cluster, 1 - last, scope));
            refs.getLast().ask(new Abacus.Add("tally", 1));
            cluster.advance(LONG);
            cluster.isolate(1);
            cluster.advance(LONG);
            refs.getLast().ask(new Abacus.Add("tally", 2));
            cluster.advance(Duration.ofSeconds(2));
            refs.getFirst().ask(new Abacus.Add("tally", 3));
            cluster.heal();
            cluster.advance(LONG);
            assertThat(refs.getLast().ask(new Abacus.Add("tally", 4))).containsExactly(1L, 3L, 4L);
        });
    }

    @Test
    void childrenKeepTheirStateOnANewlyJoinedNode() {
        ClusterSimulation.run(1, 2, cluster -> {
            startMany(cluster);
            var joined = cluster.node(cluster.join());
            for (var each : NAMES) {
                assertThat(joined.actor(each, MANY).ask(new Abacus.Add("tally", 2)))
                        .containsExactly(1L, 2L);
            }
        });
    }

    @Test
    void noAskFailsWhileTheParentMovesToANewlyJoinedNode() {
        Seeds.forEach(Depth.of(1, 15, 600), seed -> ClusterSimulation.run(seed, 2, ChildrenTest::askWhileTheyMove));
    }

    private static void askWhileTheyMove(ClusterSimulation cluster) {
        startMany(cluster);
        var joined = cluster.node(cluster.join());
        var replies = new ArrayList<CompletableFuture<List<Long>>>();
        for (int i = 0; i < 50; i++) {
            for (var each : NAMES) {
                replies.add(cluster.node(0).actor(each, MANY).askAsync(new Abacus.Add("tally", 2)));
                replies.add(joined.actor(each, MANY).askAsync(new Abacus.Look("tally")));
            }
            cluster.advance(Duration.ofMillis(1));
        }
        cluster.advance(LONG);
        assertThat(replies).allSatisfy(each -> assertThat(each.join()).startsWith(1L));
    }

    @ParameterizedTest
    @MethodSource("allScopes")
    void aChildCanBeAskedThroughTheRefThatItsParentStored(ClusterScope scope) {
        ClusterSimulation.run(1, 3, cluster -> {
            var ref = abacus(cluster, 0, scope);
            ref.ask(new Abacus.Add("tally", 1));
            assertThatThrownBy(() -> ref.ask(new Abacus.Fail())).isInstanceOf(ActorFailedException.class);
            for (int each = 0; each < 3; each++) {
                var tally = abacus(cluster, each, scope).ask(new Abacus.Find("tally"));
                assertThat(tally.ask(new Tally.All())).containsExactly(1L);
            }
        });
    }

    @Test
    void aChildCanBeStoppedThroughTheRefThatItsParentStored() {
        ClusterSimulation.run(1, 3, cluster -> {
            var scope = ClusterScope.replicas(3);
            var ref = abacus(cluster, 0, scope);
            ref.ask(new Abacus.Add("tally", 1));
            for (int each = 0; each < 3; each++) {
                assertThatThrownBy(() -> ref.ask(new Abacus.Fail())).isInstanceOf(ActorFailedException.class);
                var tally = abacus(cluster, each, scope).ask(new Abacus.Find("tally"));
                assertThat(tally.ask(new Tally.All())).containsExactly(1L);
                cluster.node(each).stop(tally);
                assertThatThrownBy(() -> tally.ask(new Tally.All())).isInstanceOf(ActorStoppedException.class);
            }
        });
    }

    @Test
    void childrenRecoverWithTheNodeThatHasTheOnlyReplica() {
        ClusterSimulation.run(1, 2, cluster -> {
            var scope = ClusterScope.cluster();
            int host = host(cluster, abacus(cluster, 0, scope));
            abacus(cluster, host, scope).ask(new Abacus.Add("tally", 1));
            cluster.kill(host);
            cluster.advance(LONG);
            cluster.restart(host);
            cluster.advance(LONG);
            var ref = abacus(cluster, 1 - host, scope);
            assertThat(ref.ask(new Abacus.Add("tally", 2))).containsExactly(1L, 2L);
            assertThat(ref.ask(new Abacus.Find("tally")).ask(new Tally.All())).containsExactly(1L, 2L);
        });
    }
}
