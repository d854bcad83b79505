package dev.casty.tests.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An operator works while a restarted node takes its shards back, as right after a step of a rollout. */
class MovingShardsTest {
    private static final int SHOPS = 24;
    private static final Duration REBALANCING = Duration.ofSeconds(8);

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void aListingHasAllDeadLettersOrReportsAGap(Storage storage) {
        Seeds.forEach(Depth.of(1, 1, 50), seed -> {
            if (storage == Storage.SHARED) {
                ClusterSimulation.runWithSharedJournal(seed, 3, MovingShardsTest::listDuringRestart);
            } else {
                ClusterSimulation.run(seed, 3, MovingShardsTest::listDuringRestart);
            }
        });
    }

    private static void listDuringRestart(ClusterSimulation cluster) {
        var site = new Site(cluster);
        IntStream.range(0, SHOPS).forEach(shop -> site.tell(shop, Shop.Step.BOOK, -1));
        site.advanceSeconds(10);
        cluster.leave(2);
        cluster.restart(2);

        var counts = new ArrayList<Integer>();
        for (var end = cluster.now().plus(REBALANCING); cluster.now().compareTo(end) < 0; ) {
            var page = site.page(Site.DEAD);
            if (page.gaps().isEmpty()) {
                counts.add(page.effects().size());
            }
        }

        assertThat(counts).as("the sizes of the complete listings").isNotEmpty().containsOnly(SHOPS);
    }
}
