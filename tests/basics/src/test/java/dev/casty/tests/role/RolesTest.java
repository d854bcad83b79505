package dev.casty.tests.role;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import dev.casty.tests.shared.Figures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RolesTest {
    private static final int CLIENT = 3;
    private static final int GPU = 4;
    private static final int SECOND_GPU = 5;

    /** Three main nodes and a client. */
    private static final class Scene {
        final ClusterSimulation cluster;
        final List<Host> hosts = new ArrayList<>();

        Scene(ClusterSimulation cluster) {
            this.cluster = cluster;
            for (int number = 0; number <= SECOND_GPU; number++) {
                hosts.add(new Host(number, new HashSet<>()));
            }
            IntStream.range(0, CLIENT).forEach(this::provideHost);
            join(Set.of());
        }

        private void provideHost(int number) {
            cluster.provide(number, Host.class, hosts.get(number));
        }

        /** A client gets no dependency, because it needs none. */
        void join(Set<String> roles) {
            int number = cluster.join(roles);
            if (!roles.isEmpty()) {
                provideHost(number);
            }
            eventually(
                    cluster,
                    () -> assertThat(cluster.node(number).health().ready()).isTrue());
            cluster.advance(ofSeconds(2));
        }

        ClusterSystem client() {
            return cluster.node(CLIENT);
        }

        double shardsOf(int number) {
            return Figures.sum(cluster.node(number), "casty.cluster.shards.owned");
        }

        void assertPlacement() {
            for (int number = 0; number < cluster.size(); number++) {
                assertThat(hosts.get(number).constructed())
                        .as("the classes on node %d", number)
                        .isSubsetOf(number < CLIENT ? Set.of(Cache.class, Order.class) : Set.of(Renderer.class));
                assertThat(number < CLIENT || shardsOf(number) == 0).isTrue();
            }
        }
    }

    private static void simulate(Storage storage, int seeds, Consumer<Scene> test) {
        Seeds.forEach(seeds, seed -> storage.simulate(seed, sim -> {}, cluster -> test.accept(new Scene(cluster))));
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void nothingRunsOnTheWrongNodeWhileAllAreKilledAndRestarted(Storage storage) {
        simulate(storage, Depth.scaled(24), RolesTest::killAll);
    }

    private static void killAll(Scene scene) {
        var cluster = scene.cluster;
        scene.join(Set.of("gpu"));
        scene.join(Set.of("gpu"));
        var chance = cluster.chance();
        var placed = new LinkedHashMap<String, CompletableFuture<?>>();
        var remaining = new ArrayList<>(List.of(0, 1, 2, GPU, SECOND_GPU));
        while (!remaining.isEmpty()) {
            var victims = new ArrayList<Integer>();
            for (int count = 1 + chance.upTo(remaining.size() - 1); count > 0; count--) {
                victims.add(remaining.remove(chance.upTo(remaining.size() - 1)));
            }
            sendTraffic(scene, placed);
            victims.forEach(cluster::kill);
            sendTraffic(scene, placed);
            cluster.advance(chance.upTo(ofSeconds(15)));
            victims.forEach(cluster::restart);
            sendTraffic(scene, placed);
            cluster.advance(chance.upTo(ofSeconds(10)));
            scene.assertPlacement();
        }

        eventuallyAnswered(cluster, () -> {
            assertThat(RendererRef.of(scene.client(), "last").render()).isIn(GPU, SECOND_GPU);
            assertThat(CacheRef.of(scene.client(), "last").node()).isLessThan(CLIENT);
            assertThat(placed.values()).allMatch(CompletableFuture::isDone);
            placed.forEach((id, reply) -> {
                if (!reply.isCompletedExceptionally()) {
                    assertThat(OrderRef.of(scene.client(), id).renderedOn())
                            .singleElement()
                            .isIn(GPU, SECOND_GPU);
                }
            });
            assertThat(OrderRef.of(scene.client(), "last").renderedOn()).isEmpty();
            assertThat(IntStream.range(0, CLIENT).mapToDouble(scene::shardsOf).sum())
                    .isPositive();
        });
        scene.assertPlacement();
    }

    private static void sendTraffic(Scene scene, Map<String, CompletableFuture<?>> placed) {
        var chance = scene.cluster.chance();
        for (int i = 0; i < 4; i++) {
            var id = "order-" + placed.size();
            placed.put(id, OrderRef.of(scene.client(), id).askAsync(new OrderOp.Place()));
            RendererRef.of(scene.client(), "scene-" + chance.upTo(9)).send().render();
            CacheRef.of(scene.client(), "cache-" + chance.upTo(9)).send().node();
            scene.cluster.advance(chance.upTo(Duration.ofMillis(50)));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void withoutANodeOfTheRoleAsksFailAndCallsWait(Storage storage) {
        simulate(storage, 2, scene -> {
            var order = OrderRef.of(scene.client(), "a");
            order.place();
            assertThatThrownBy(() -> RendererRef.of(scene.client(), "b").render())
                    .isInstanceOf(OwnerUnavailableException.class)
                    .hasMessageContaining("gpu");
            scene.cluster.advance(ofSeconds(20));
            assertThat(order.renderedOn()).isEmpty();
            assertThat(scene.cluster.node(0).health().toString()).contains("no member has the role gpu");

            scene.join(Set.of("gpu"));

            eventually(scene.cluster, () -> assertThat(order.renderedOn()).containsExactly(GPU));
            assertThat(scene.cluster.node(0).health().toString()).doesNotContain("role");
            scene.assertPlacement();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void anActorMovesWithinItsRoleWhenItsNodeLeaves(Storage storage) {
        simulate(storage, 2, scene -> {
            scene.join(Set.of("gpu"));
            scene.join(Set.of("gpu"));
            var renderer = RendererRef.of(scene.client(), "a");
            int first = renderer.render();
            assertThat(scene.client().members().stream().map(scene.client()::rolesOf))
                    .containsOnly(Set.of("main"), Set.of("gpu"), Set.of());
            assertThat(Figures.sum(scene.client(), "casty.cluster.role.nodes")).isEqualTo(5);
            var report =
                    scene.cluster.await(scene.client().inspector().cluster()).orElseThrow();
            assertThat(report.members()).filteredOn(each -> each.share() > 0).hasSize(CLIENT);

            scene.cluster.leave(first);

            assertThat(renderer.render()).isEqualTo(GPU + SECOND_GPU - first);
            scene.assertPlacement();
        });
    }

    @Test
    void aNodeThatIsLeavingLeavesNewActorsToTheOthers() {
        simulate(Storage.REPLICAS, 4, scene -> {
            scene.join(Set.of("gpu"));
            scene.join(Set.of("gpu"));
            var replies = new ArrayList<CompletableFuture<Integer>>();

            var _ = scene.cluster.leaveAsync(GPU);
            for (int i = 0; i < 100; i++) {
                replies.add(RendererRef.of(scene.client(), "scene-" + i).askAsync(new RendererOp.Render()));
                scene.cluster.advance(Duration.ofNanos(100_000));
            }

            assertThat(replies.stream().map(scene.cluster::await)).isSubsetOf(GPU, SECOND_GPU);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void aClientHasNothingToHandOver(Storage storage) {
        simulate(storage, 2, scene -> {
            CacheRef.of(scene.client(), "a").node();
            var before = scene.cluster.now();

            scene.cluster.leave(CLIENT);

            assertThat(scene.cluster.now().minus(before)).isLessThan(ofSeconds(3));
        });
    }

    @Test
    void aSingleProcessHasEveryRole() {
        Simulation.run(1, sim -> {
            sim.provide(Host.class, new Host(7, new HashSet<>()));

            assertThat(RendererRef.of(sim.system(), "a").render()).isEqualTo(7);
        });
    }
}
