package dev.casty.tests.leaving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Randomized simulations in which nodes leave while customers place orders. */
@Slow
class LeavingSeedsTest {
    private static final int SEEDS = Depth.of(1, 2, 400);

    @Test
    void noAskFailsWhenNodesLeaveTogether() {
        Seeds.forEach(SEEDS, seed -> {
            Shop.run(seed, 3, 3, shop -> {
                assertThat(shop.leave(3, 4, 5)).isLessThan(Duration.ofSeconds(3));
                assertThat(shop.failures()).isEmpty();
            });
        });
    }

    @Test
    void noAskFailsWhenNodesWithASharedJournalLeaveTogether() {
        Seeds.forEach(SEEDS, seed -> {
            Shop.runWithSharedJournal(seed, 2, 3, shop -> {
                shop.payAll(Duration.ofSeconds(8));
                assertThat(shop.leave(2, 3)).isLessThan(Duration.ofSeconds(12));
                shop.leave(4);
                assertThat(shop.failures()).isEmpty();
            });
        });
    }

    @Test
    void noAskFailsWhenFiveNodesShrinkToTwo() {
        Seeds.forEach(SEEDS, seed -> {
            Shop.run(seed, 2, 3, shop -> {
                shop.leave(4);
                shop.leave(3);
                shop.leave(2);
                assertThat(shop.failures()).isEmpty();
            });
        });
    }

    /** The new owner takes a while to open a shard, so the leaving node forwards the asks that it holds only late. */
    @Test
    void aLeavingNodeRelaysTheRepliesToTheLastAsksThatItForwards() {
        Seeds.forEach(SEEDS, seed -> {
            ClusterSimulation.run(seed, 3, cluster -> {
                var tills = IntStream.range(0, 8)
                        .<TillRef>mapToObj(each -> cluster.node(0)
                                .actor("till-" + each, TillRef.spec().scope(ClusterScope.replicas(3))))
                        .toList();
                tills.forEach(each -> each.ask(new Till.Taken(), Duration.ofSeconds(30)));
                var replies = new ArrayList<CompletableFuture<Long>>();
                cluster.delay(Duration.ofMillis(1), Duration.ofMillis(1));
                cluster.slowDisk(1, Duration.ofMillis(5), Duration.ofMillis(10));

                for (var left = cluster.leaveAsync(2); !left.isDone(); cluster.advance(Duration.ofMillis(20))) {
                    var till = tills.get(replies.size() % tills.size());
                    replies.add(till.askAsync(new Till.Order(replies.size()), Duration.ofSeconds(30)));
                }

                assertThat(replies).extracting(cluster::await).doesNotHaveDuplicates();
            });
        });
    }

    @Test
    void stateWithConsistencyOneSurvivesWhenNodesLeaveTogether() {
        var scope = ClusterScope.replicas(2).consistency(Consistency.ONE);
        Seeds.forEach(SEEDS, seed -> {
            ClusterSimulation.run(seed, 3, cluster -> {
                IntStream.range(0, 3).forEach(_ -> cluster.join());
                cluster.advance(Duration.ofSeconds(5));
                for (int till = 0; till < 20; till++) {
                    TillRef ref =
                            cluster.node(0).actor("till-" + till, TillRef.spec().scope(scope));
                    ref.ask(new Till.Order(till));
                }
                var left = IntStream.range(3, 6).mapToObj(cluster::leaveAsync).toList();
                assertThat(cluster.await(
                                Duration.ofSeconds(30), () -> left.stream().allMatch(CompletableFuture::isDone)))
                        .isTrue();
                cluster.advance(Duration.ofSeconds(5));
                for (int till = 0; till < 20; till++) {
                    TillRef ref = cluster.node(till % 3)
                            .actor("till-" + till, TillRef.spec().scope(scope));
                    assertThat(ref.ask(new Till.Taken())).containsExactly((long) till);
                }
            });
        });
    }

    /** The second node dies without warning, so asks may fail. */
    @Test
    void whenOneLeavesWhileAnotherDiesNothingIsLost() {
        Seeds.forEach(SEEDS, seed -> {
            Shop.run(seed, 3, 3, shop -> {
                var killed = shop.killSoon(4);
                shop.leave(3);
                shop.trade(Duration.ofSeconds(5));
                assertThat(killed).isCompleted();
            });
        });
    }

    @Test
    void workInProgressIsFinishedBeforeItsNodeLeaves() {
        Seeds.forEach(SEEDS, seed -> {
            Shop.run(seed, 3, 3, shop -> {
                shop.payAll(Duration.ofSeconds(8));
                shop.leave(3, 4);
                assertThat(shop.failures()).isEmpty();
                assertThat(shop.waiting()).isZero();
            });
        });
    }
}
