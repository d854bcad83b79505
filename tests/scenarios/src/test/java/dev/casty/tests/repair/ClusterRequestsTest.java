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
import dev.casty.tests.repair.Shop.Step;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests for keys, effects and repairs reach every node, also through a relay. */
@Slow
class ClusterRequestsTest {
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

    /** Returns the versions of the members, in the order of their addresses. */
    private static List<Integer> protocols(ActorSystem node) {
        return node.figures().stream()
                .filter(each -> each.measure().name().equals("casty.cluster.protocol"))
                .map(each -> (int) each.value())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keysAreListedAndEffectsRepairedOnAllNodes(boolean sharesJournal) {
        run(sharesJournal, cluster -> {
            var site = new Site(cluster);
            site.advanceSeconds(20);
            IntStream.rangeClosed(1, SHOPS).forEach(each -> site.tell(each, Step.BOOK, -each));
            site.advanceSeconds(30);

            assertThat(protocols(site.node(2))).containsExactly(2, 2, 2);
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

    @Test
    void aPeerThatWasNeverReachedDirectlyIntroducesItselfThroughARelay() {
        run(false, cluster -> {
            var site = new Site(cluster);
            cluster.leave(1);
            cluster.cut(0, 1);
            cluster.cut(1, 0);
            cluster.restart(1);
            site.advanceSeconds(20);

            assertThat(protocols(site.node(0))).containsExactly(2, 2, 2);
            assertThat(protocols(site.node(1))).containsExactly(2, 2, 2);
            for (int node = 0; node < 2; node++) {
                assertThat(site.await(site.node(node).inspector().operations().nodes()))
                        .hasSize(3)
                        .allMatch(each -> each.answered());
            }
        });
    }
}
