package dev.casty.tests.repair;

import static dev.casty.inspect.RepairAction.RESEND;
import static dev.casty.tests.repair.Site.DEAD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.inspect.EffectReport;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import dev.casty.tests.repair.Shop.Step;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests work between nodes of either wire protocol. A simulated node fails on an item that it doesn't know. */
@Slow
class MixedProtocolsTest {
    private static final int SHOPS = 40; // enough that every node owns one

    private static void run(boolean sharesJournal, Consumer<ClusterSimulation> test) {
        Seeds.forEach(Depth.of(1, 1, 50), seed -> {
            if (sharesJournal) {
                ClusterSimulation.runWithSharedJournal(seed, 3, test);
            } else {
                ClusterSimulation.run(seed, 3, test);
            }
        });
    }

    private static void restart(ClusterSimulation cluster, int node, int protocol) {
        cluster.leave(node);
        SimulationInternals.limitProtocol(cluster, node, protocol);
        cluster.restart(node);
    }

    /** Returns the versions of the members, in the order of their addresses. */
    private static List<Integer> protocols(ActorSystem node) {
        return node.figures().stream()
                .filter(each -> each.measure().name().equals("casty.cluster.protocol"))
                .map(each -> (int) each.value())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 1", "true, 0", "true, 1"})
    void keysAreListedAndEffectsRepairedFromEitherSide(boolean sharesJournal, int oldNode) {
        run(sharesJournal, cluster -> {
            var site = new Site(cluster);
            restart(cluster, oldNode, 1);
            site.advanceSeconds(20);
            IntStream.rangeClosed(1, SHOPS).forEach(each -> site.tell(each, Step.BOOK, -each));
            site.advanceSeconds(30);

            assertThat(protocols(site.node(2))).containsExactly(oldNode + 1, 2 - oldNode, 2);
            assertThat(ShopRef.all(site.node(0))).hasSize(SHOPS);
            assertThat(IntStream.range(0, 2 * SHOPS)
                            .filter(each -> ShopRef.find(site.node(0), each).isPresent()))
                    .hasSize(SHOPS);
            assertThat(site.effects(DEAD).stream().map(EffectReport::node).distinct())
                    .hasSize(3);

            site.world.isBroken = false;
            assertThat(site.repair(RESEND, DEAD)).isEqualTo(SHOPS);
            site.advanceSeconds(10);
            assertThat(site.booked()).hasSize(SHOPS);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aPeerThatWasNeverReachedDirectlyNegotiatesThroughARelay(int protocol) {
        run(false, cluster -> {
            var site = new Site(cluster);
            cluster.leave(1);
            cluster.cut(0, 1);
            cluster.cut(1, 0);
            SimulationInternals.limitProtocol(cluster, 1, protocol);
            cluster.restart(1);
            site.advanceSeconds(20);

            assertThat(protocols(site.node(0))).containsExactly(2, protocol, 2);
            assertThat(protocols(site.node(1))).containsOnly(protocol).hasSize(3);
            for (int node = 0; node < 2; node++) {
                assertThat(site.await(site.node(node).inspector().operations().nodes()))
                        .hasSize(3)
                        .allMatch(each -> each.answered());
            }
        });
    }
}
