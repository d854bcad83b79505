package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.node.NodeInternals;
import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.patience.PatientCluster;
import dev.casty.tests.replicas.Sleeper.Life;
import dev.casty.tests.replicas.Sleeper.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Passivation of clustered actors. */
@Slow
class PassivationTest {
    private static final Duration IDLE = Duration.ofSeconds(20);
    private static final Duration MOMENT = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofDays(1);
    private static final int NOTES = Math.max(200, Depth.scaled(2_000));

    static Stream<ClusterScope> scopes() {
        return Stream.of(
                        ClusterScope.replicas(3),
                        ClusterScope.replicas(2).consistency(Consistency.ONE),
                        ClusterScope.cluster(),
                        ClusterScope.cluster().onThisNode())
                .map(each -> each.passivateAfter(IDLE));
    }

    private static SleeperRef sleeper(ClusterSimulation cluster, int node, ClusterScope scope) {
        return cluster.node(node).actor("sleeper", SleeperRef.spec().scope(scope));
    }

    @ParameterizedTest
    @MethodSource("scopes")
    void anIdleActorIsPassivatedAndTheNextMessageReactivatesIt(ClusterScope scope) {
        ClusterSimulation.run(1, 3, cluster -> {
            for (int node = 0; node < 3; node++) {
                var ref = sleeper(cluster, node, scope);
                ref.ask(new Sleeper.Note(0, node));
                assertThat(ref.ask(new Sleeper.Look())).isEqualTo(new Life(node + 1, node, node + 1, 0));
                cluster.advance(IDLE.minus(MOMENT));
                assertThat(ref.ask(new Sleeper.Look()))
                        .as("before its time")
                        .isEqualTo(new Life(node + 1, node, node + 1, 0));
                cluster.advance(IDLE.plus(MOMENT));
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void anActorWithPendingWorkIsNotPassivated(Reason reason) {
        ClusterSimulation.run(1, 3, cluster -> {
            var ref = sleeper(cluster, 0, ClusterScope.replicas(3).passivateAfter(IDLE));
            var answer = ref.askAsync(new Sleeper.Stay(reason), TIMEOUT);
            cluster.advance(IDLE.multipliedBy(5));
            assertThat(ref.ask(new Sleeper.Look())).isEqualTo(new Life(1, 0, 0, 0));
            ref.ask(new Sleeper.Come());
            cluster.advance(MOMENT);
            assertThat(answer).isCompletedWithValue("stays");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"STASH", "ANSWER", "STAGE"})
    void completedWorkNoLongerPreventsPassivation(Reason reason) {
        ClusterSimulation.run(1, 3, cluster -> {
            var ref = sleeper(cluster, 0, ClusterScope.replicas(3).passivateAfter(IDLE));
            var _ = ref.askAsync(new Sleeper.Stay(reason), TIMEOUT);
            ref.ask(new Sleeper.Come());
            cluster.advance(IDLE.plus(MOMENT));
            assertThat(ref.ask(new Sleeper.Look())).isEqualTo(new Life(2, 1, 0, 0));
        });
    }

    @ParameterizedTest
    @MethodSource("scopes")
    void aWatchedActorIsActivatedAndStaysActive(ClusterScope scope) {
        ClusterSimulation.run(1, 3, cluster -> {
            sleeper(cluster, 0, scope).ask(new Sleeper.Note(0, 0));
            var guards = new ArrayList<SleeperRef>();
            for (int node = 0; node < 3; node++) {
                var ref = sleeper(cluster, node, scope);
                ref.ask(new Sleeper.Look());
                cluster.advance(IDLE.plus(MOMENT));
                var guard = cluster.node(node).actor("guard", SleeperRef.spec().durable(false));
                guard.ask(new Sleeper.Watch(ref));
                cluster.advance(IDLE.multipliedBy(3));
                guards.add(guard);
            }
            assertThat(guards)
                    .allSatisfy(each ->
                            assertThat(each.ask(new Sleeper.HaveEnded())).isZero());
            assertThat(sleeper(cluster, 0, scope).ask(new Sleeper.Look()).starts())
                    .isEqualTo(2);
        });
    }

    @Test
    void anActorsSelfRefSurvivesPassivation() {
        ClusterSimulation.run(1, 1, cluster -> {
            var ref = sleeper(cluster, 0, ClusterScope.cluster().passivateAfter(IDLE));
            var itself = ref.ask(new Sleeper.Self());
            cluster.advance(IDLE.plus(MOMENT));
            itself.send(new Sleeper.Note(0, 0));
            assertThat(itself.ask(new Sleeper.Look())).isEqualTo(new Life(2, 1, 1, 0));
            cluster.advance(IDLE.plus(MOMENT));
            var guard = cluster.node(0).actor(SleeperRef.spec().durable(false));
            guard.ask(new Sleeper.Watch(itself));
            cluster.advance(IDLE.plus(MOMENT));
            assertThat(guard.ask(new Sleeper.HaveEnded())).isZero();
            cluster.node(0).stop(ref);
            cluster.advance(MOMENT);
            assertThat(guard.ask(new Sleeper.HaveEnded())).isOne();
        });
    }

    @Test
    void laterOwnersPassivateTheActorToo() {
        ClusterSimulation.run(1, 4, cluster -> {
            var ref = sleeper(cluster, 0, ClusterScope.replicas(3).passivateAfter(IDLE));
            ref.ask(new Sleeper.Look());
            for (int node = 1; node < 4; node++) {
                cluster.leave(node);
                int starts = ref.ask(new Sleeper.Look(), TIMEOUT).starts();
                cluster.advance(IDLE.plus(MOMENT));
                assertThat(ref.ask(new Sleeper.Look()).starts()).isEqualTo(starts + 1);
                cluster.restart(node);
                cluster.advance(IDLE.minus(MOMENT));
            }
        });
    }

    /** Uses real threads that pause for about the idle timeout. */
    @ParameterizedTest
    @MethodSource("scopes")
    void noMessageIsLostOrReorderedDuringPassivation(ClusterScope scope) {
        try (var cluster = PatientCluster.start(3)) {
            var spec = SleeperRef.spec().scope(scope.passivateAfter(Duration.ofMillis(1)));
            var senders = IntStream.range(0, 6)
                    .mapToObj(sender -> CompletableFuture.runAsync(() -> {
                        var ref = cluster.node(sender % 3).actor("sleeper", spec);
                        var random = new SplittableRandom(sender);
                        for (long number = 0; number < NOTES; number++) {
                            if (random.nextInt(10) == 0) {
                                ref.ask(new Sleeper.Note(sender, number));
                            } else {
                                ref.send(new Sleeper.Note(sender, number));
                            }
                            if (random.nextInt(10) == 0) {
                                LockSupport.parkNanos(random.nextInt(4_000_000));
                            }
                        }
                        ref.ask(new Sleeper.Look());
                    }))
                    .toList();
            senders.forEach(CompletableFuture::join);
            var life = cluster.node(0).actor("sleeper", spec).ask(new Sleeper.Look());
            System.out.println(scope + ": " + life);
            assertThat(life.starts()).isGreaterThan(1);
            assertThat(life).isEqualTo(new Life(life.starts(), life.starts() - 1, 6L * NOTES, 0));
        }
    }

    @Test
    void anActorPassivatedWhileItsNodeLosesTheLeaseIsNotRoutedThere() {
        try (var cluster = PatientCluster.start(3)) {
            var spec = CounterRef.spec().scope(ClusterScope.replicas(3).passivateAfter(Duration.ofMillis(100)));
            var counter = cluster.node(0).actor("counter", spec);
            Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> {
                counter.ask(new Counter.Add(1));
                return cluster.nodes().stream()
                        .anyMatch(each -> NodeInternals.expireLeaseDuringPassivation(each, counter.path()));
            });
            assertThat(cluster.nodes()).noneMatch(each -> NodeInternals.isPassivated(each, counter.path()));
        }
    }

    @Test
    void aNonDurableActorCannotBePassivated() {
        ClusterSimulation.run(1, 1, cluster -> {
            var spec = SleeperRef.spec()
                    .durable(false)
                    .scope(ClusterScope.cluster().passivateAfter(IDLE));
            assertThatThrownBy(() -> cluster.node(0).actor("sleeper", spec))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("annotate the class with @Durable");
        });
    }
}
