package dev.casty.tests.topic;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.stream.EventPosition;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.fixtures.Storage;
import dev.casty.tests.patience.SimulatedClusters;
import dev.casty.tests.shared.Figures;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusteredSubscriptionsTest {
    private static final int CHARTS = 6;

    private static List<ChartRef> charts(ActorSystem node) {
        return IntStream.range(0, CHARTS)
                .mapToObj(each -> ChartRef.of(node, "chart-" + each))
                .toList();
    }

    private static List<Integer> upTo(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void aSubscribersListEqualsAReadersThroughFailuresAndMoves(Storage storage) {
        Seeds.forEach(
                Depth.scaled(40), seed -> storage.simulate(seed, sim -> {}, ClusteredSubscriptionsTest::failAndMove));
    }

    /** Every node goes down once, so the emitter and all subscribers move. */
    private static void failAndMove(ClusterSimulation cluster) {
        var chance = cluster.chance();
        charts(cluster.node(0)).forEach(ChartRef::prices);
        for (int number = 0; number < cluster.size(); number++) {
            var other = cluster.node((number + 1) % cluster.size());
            for (int i = 0; i < 6; i++) {
                TickerRef.of(other, "eur").send().publish(1 + chance.upTo(8));
                charts(other).get(chance.upTo(CHARTS - 1)).send().fail();
                cluster.advance(chance.upTo(ofMillis(10)));
            }
            if (chance.upTo(1) == 0) {
                cluster.leave(number);
            } else {
                cluster.kill(number);
            }
            cluster.advance(chance.upTo(ofSeconds(15)));
            cluster.restart(number);
            cluster.advance(chance.upTo(ofSeconds(5)));
        }

        var node = cluster.node(0);
        eventuallyAnswered(cluster, () -> {
            var ticker = TickerRef.of(node, "eur");
            ticker.publish(0);
            var expected = upTo(ticker.last());
            assertThat(expected).isNotEmpty();
            assertThat(charts(node))
                    .allSatisfy(each -> assertThat(each.prices()).isEqualTo(expected));
        });
        var ticker = TickerRef.of(node, "eur");
        var reader = cluster.follow(ticker.events(EventPosition.START));
        for (int cents : charts(node).getFirst().prices()) {
            reader.expect(new Ticker.Price(cents));
        }
    }

    private static double readers(ClusterSimulation cluster) {
        return SimulatedClusters.nodes(cluster).stream()
                .mapToDouble(each -> Figures.sum(each, "casty.event.readers"))
                .sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 90})
    void subscribersResumeAfterAnOutageOfTheDatabase(int seconds) {
        Seeds.forEach(
                Depth.scaled(8),
                seed -> ClusterSimulation.runWithSharedJournal(seed, 3, cluster -> {
                    TickerRef.of(cluster.node(0), "eur")
                            .publish(cluster.chance().upTo(1));
                    charts(cluster.node(0)).forEach(ChartRef::prices);
                    cluster.advance(ofSeconds(1));

                    cluster.stopJournal(true);
                    cluster.advance(ofSeconds(seconds));
                    cluster.stopJournal(false);
                    cluster.advance(ofSeconds(30));

                    assertThat(readers(cluster)).isEqualTo(CHARTS);
                }));
    }

    @Test
    void theEndOfAPartitionResumesSubscribersExceptDeletedOnes() {
        Seeds.forEach(
                Depth.scaled(8),
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    var charts = charts(cluster.node(0));
                    TickerRef.of(cluster.node(0), "eur").publish(1);
                    charts.forEach(ChartRef::prices);
                    cluster.advance(ofSeconds(1));
                    cluster.isolate(2);
                    cluster.advance(ofSeconds(30));
                    charts.subList(0, CHARTS / 2).forEach(ChartRef::delete);

                    cluster.heal();
                    cluster.advance(ofSeconds(40));

                    assertThat(readers(cluster)).isEqualTo(CHARTS / 2);
                    assertThat(ChartRef.all(cluster.node(0))).hasSize(CHARTS / 2);
                }));
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICAS", "SHARED"})
    void aSubscriberThatMovesNeedsNoMessage(Storage storage) {
        Seeds.forEach(
                Depth.scaled(8),
                seed -> storage.simulate(seed, sim -> {}, cluster -> {
                    charts(cluster.node(0)).forEach(ChartRef::prices);
                    int joined = cluster.join();
                    cluster.advance(ofSeconds(20));
                    cluster.leave(1);

                    eventually(
                            cluster,
                            () -> assertThat(IntStream.of(0, 2, joined)
                                            .mapToDouble(each -> Figures.sum(cluster.node(each), "casty.event.readers"))
                                            .sum())
                                    .isEqualTo(CHARTS));
                }));
    }
}
