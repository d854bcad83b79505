package dev.casty.tests.placement;

import static dev.casty.tests.patience.SimulatedClusters.assertIdle;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import java.time.Duration;
import java.util.HashMap;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class BalanceTest {
    private static final Duration SETTLED = Duration.ofSeconds(10);

    @Test
    void aNodeThatJoinsTakesItsShareAndNoneHasTooMuch() {
        Seeds.once(seed -> ClusterSimulation.runWithSharedJournal(seed, 9, cluster -> {
            cluster.advance(SETTLED);
            cluster.join();
            cluster.advance(SETTLED);

            var hosts = new Purses(cluster, 1_500).hosts(0);

            var hostOfShard = new HashMap<Object, String>();
            for (int purse = 0; purse < hosts.size(); purse++) {
                var name = PurseDispatch.TYPE.key().name().number(purse).build();
                hostOfShard.put(ShardedName.ofShared(name).shard(), hosts.get(purse));
            }
            assertThat(hostOfShard.values().stream()
                            .collect(groupingBy(each -> each, counting()))
                            .values())
                    .hasSize(10)
                    .allSatisfy(shards -> assertThat(shards).isBetween(10L, 28L));
        }));
    }

    @Test
    void nodesThatJoinedBeforeTheFirstActorTakeTheirShare() {
        Seeds.once(seed -> SimulationInternals.run(seed, 7, SimulationInternals::useSeedsAsFounders, cluster -> {
            new Purses(cluster, 1).addToEach(0);
            cluster.advance(SETTLED);

            assertThat(Set.copyOf(new Purses(cluster, 100).hosts(0))).hasSize(7);
        }));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartFailsNoRequestAndThePlacementComesToRest(boolean sharesJournal) {
        Seeds.forEach(
                Depth.of(1, 1, 30),
                seed -> SimulationInternals.run(seed, 5, sharesJournal, ClusterConfig::lan, cluster -> {
                    var purses = new Purses(cluster, 40);
                    purses.addToEach(0);

                    cluster.leave(4);
                    cluster.restart(4);
                    for (int round = 0; round < 10; round++) {
                        purses.addToEachWithoutFailure(round % 4);
                        cluster.advance(Duration.ofMillis(300));
                    }
                    cluster.advance(SETTLED);

                    var hosts = purses.hosts(0);
                    assertIdle(cluster);
                    assertThat(purses.hosts(0)).isEqualTo(hosts);
                }));
    }
}
