package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Messages of one sender keep their order, also while their actor moves from node to node. */
class OrderSeedsTest {
    private static final int SEEDS = Depth.of(1, 6, 660);

    @Test
    void nothingIsLostOrReorderedWhileNodesJoinAndLeave() {
        var received = new LongAdder();
        long runs = Seeds.forEach(SEEDS, seed -> {
            for (var each : Senders.run(seed, Senders::joinOrLeave)) {
                for (int at = 0; at < each.size(); at++) {
                    assertThat(each.get(at))
                            .as("seed %d: number %d of %s", seed, at, each)
                            .isEqualTo(at);
                }
                received.add(each.size());
            }
        });
        System.out.println(runs + " seeds: " + received.sum() + " messages came in order");
    }

    @Test
    void nothingIsReorderedUnderAnyFault() {
        Seeds.forEach(SEEDS, seed -> {
            for (var each : Senders.run(seed, Senders::disturb)) {
                for (int at = 1; at < each.size(); at++) {
                    assertThat(each.get(at))
                            .as("seed %d: number %d of %s", seed, at, each)
                            .isGreaterThan(each.get(at - 1));
                }
            }
        });
    }

    /** Nodes that send numbered messages to each actor, with occasional faults. */
    private static final class Senders {
        private static final int NODES = 3;
        private static final int ACTORS = 10;
        private static final int ROUNDS = 1000;
        private static final int ROUNDS_BETWEEN_EVENTS = 100;
        /** Each sender's numbers start at its node number times this value. */
        private static final long SENDER = 1_000_000;

        private final ClusterSimulation cluster;
        private final SplittableRandom random;
        private boolean away;

        private Senders(ClusterSimulation cluster) {
            this.cluster = cluster;
            random = new SplittableRandom(cluster.seed());
        }

        /** Returns the numbers that arrived, per actor and sender. */
        static List<List<Long>> run(long seed, Consumer<Senders> event) {
            var arrived = new ArrayList<List<Long>>();
            ClusterSimulation.run(seed, NODES, cluster -> {
                var senders = new Senders(cluster);
                senders.play(event);
                for (int actor = 0; actor < ACTORS; actor++) {
                    var all = senders.tally(0, actor).ask(new Tally.All(), Duration.ofSeconds(20));
                    for (int node = 0; node < NODES; node++) {
                        int sender = node;
                        arrived.add(all.stream()
                                .filter(each -> each / SENDER == sender)
                                .map(each -> each % SENDER)
                                .toList());
                    }
                }
            });
            return arrived;
        }

        private void play(Consumer<Senders> event) {
            var sent = new long[NODES][ACTORS];
            cluster.delay(Duration.ofMillis(1), Duration.ofMillis(1 + random.nextInt(20)));
            for (int round = 1; round <= ROUNDS; round++) {
                int node = random.nextInt(NODES);
                int actor = random.nextInt(ACTORS);
                for (int burst = random.nextInt(4); burst > 0; burst--) {
                    tally(node, actor).send(new Tally.Add(node * SENDER + sent[node][actor]++));
                }
                if (round % ROUNDS_BETWEEN_EVENTS == 0) {
                    event.accept(this);
                }
                cluster.advance(Duration.ofMillis(random.nextInt(20)));
            }
            cluster.heal();
            cluster.advance(Duration.ofSeconds(60));
        }

        private TallyRef tally(int node, int actor) {
            return cluster.node(node).actor("tally-" + actor, TallyRef.spec().scope(ClusterScope.replicas(3)));
        }

        /** Makes an idle node join, leave or rejoin. */
        void joinOrLeave() {
            if (cluster.size() == NODES) {
                cluster.join();
            } else if (away) {
                cluster.restart(NODES);
                away = false;
            } else {
                cluster.leave(NODES);
                away = true;
            }
        }

        void disturb() {
            int node = random.nextInt(cluster.size());
            switch (random.nextInt(6)) {
                case 0 -> cluster.isolate(node);
                case 1 -> cluster.cut(node, random.nextInt(cluster.size()));
                case 2 -> {
                    cluster.heal();
                    joinOrLeave();
                }
                default -> cluster.heal();
            }
        }
    }
}
