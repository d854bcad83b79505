package dev.casty.tests.cluster;

import static dev.casty.tests.patience.SimulatedClusters.assertIdle;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.cluster.node.NodeInternals;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The distribution of directory entries in a larger cluster. */
@Slow
class DirectoryDistributionTest {
    private static final int NODES = 8;
    private static final int ACTORS = 40;
    /** No node leaves a cluster that is smaller than this. */
    private static final int MIN_NODES = 6;
    /** The number of nodes that know an actor: its directory owners and its host. */
    private static final int MAX_NODES_PER_ACTOR = 4;

    private static LedgerRef ledger(ClusterSimulation cluster, int node, int actor) {
        return cluster.node(node)
                .actor("ledger-" + actor, LedgerRef.spec("" + actor).scope(ClusterScope.cluster()));
    }

    private static int known(ClusterSimulation cluster) {
        return IntStream.range(0, cluster.size())
                .map(each -> ((DefaultClusterSystem) cluster.node(each)).node().knownActors())
                .sum();
    }

    @Test
    void aRepeatedHandoffComesToAnEnd() {
        ClusterSimulation.run(1, 2, cluster -> {
            cluster.advance(Duration.ofSeconds(5));

            NodeInternals.repeatHandoff(cluster.node(0), cluster.node(1));

            assertIdle(cluster);
        });
    }

    @Test
    void moreNodesHoldMoreActors() {
        ClusterSimulation.run(1, NODES, cluster -> {
            for (int actor = 0; actor < ACTORS; actor++) {
                for (int node = 0; node < NODES; node++) {
                    ledger(cluster, node, actor).ask(new Ledger.Notes("any"));
                }
            }
            assertThat(known(cluster)).isBetween(ACTORS, MAX_NODES_PER_ACTOR * ACTORS);
            cluster.join();
            cluster.leave(0);
            cluster.advance(Duration.ofSeconds(30));
            assertThat(known(cluster)).isBetween(ACTORS, (MAX_NODES_PER_ACTOR + 1) * ACTORS);
        });
    }

    @Test
    void aNodeThatLookedUpAnActorIsNotifiedWhenItStops() {
        ClusterSimulation.run(1, NODES, cluster -> {
            for (int actor = 0; actor < ACTORS; actor++) {
                ledger(cluster, actor % NODES, actor).ask(new Ledger.Note("any", 1));
                ledger(cluster, (actor + 1) % NODES, actor).ask(new Ledger.End());
                cluster.advance(Duration.ofSeconds(1));
                // Otherwise the node would still send to the stopped actor instead of creating a new one.
                assertThat(ledger(cluster, actor % NODES, actor).ask(new Ledger.Notes("any")))
                        .as("of a new one")
                        .isEmpty();
            }
        });
    }

    /** One run in which nodes join and leave, while the actors on the remaining nodes keep running. */
    private static final class Run {
        private final ClusterSimulation cluster;
        private final SplittableRandom random;
        private final List<Integer> live = new ArrayList<>();
        private final HashMap<Integer, String> hosts = new HashMap<>();
        private final HashMap<Integer, List<Long>> notes = new HashMap<>();

        Run(ClusterSimulation cluster) {
            this.cluster = cluster;
            random = new SplittableRandom(cluster.seed());
            IntStream.range(0, NODES).forEach(live::add);
        }

        void run() {
            for (long round = 0; round < 8; round++) {
                note(round);
                switch (live.size() < MIN_NODES ? 0 : random.nextInt(3)) {
                    case 0 -> live.add(cluster.join());
                    case 1 -> cluster.leave(removeRandomNode());
                    default -> cluster.kill(removeRandomNode());
                }
                cluster.advance(Duration.ofMillis(random.nextInt(20_000)));
                if (random.nextBoolean()) {
                    cluster.advance(Duration.ofSeconds(20));
                }
            }
        }

        /** Picks one of the last nodes, because the first ones are founders, whose majority must survive. */
        private int removeRandomNode() {
            return live.remove(live.size() - 1 - random.nextInt(3));
        }

        private void note(long round) {
            var ids = new HashSet<String>();
            live.forEach(each -> ids.add(cluster.node(each).nodeId()));
            for (int actor = 0; actor < ACTORS; actor++) {
                var asked = ledger(cluster, live.get(random.nextInt(live.size())), actor);
                if (!ids.contains(hosts.getOrDefault(actor, ""))) {
                    continue;
                }
                assertThat(asked.ask(new Ledger.Notes("run"), Duration.ofSeconds(30)))
                        .as("ledger %s in round %s", actor, round)
                        .isEqualTo(notes.get(actor));
            }
            cluster.advance(Duration.ofSeconds(20));
            for (int actor = 0; actor < ACTORS; actor++) {
                var asked = ledger(cluster, live.get(random.nextInt(live.size())), actor);
                asked.ask(new Ledger.Note("run", round));
                hosts.put(actor, asked.ask(new Ledger.Where()));
                notes.put(actor, asked.ask(new Ledger.Notes("run")));
            }
        }
    }

    @Test
    void actorsAreFoundAndNeverDuplicatedDuringMembershipChanges() {
        Seeds.forEach(
                Depth.of(1, 2, 200), seed -> ClusterSimulation.run(seed, NODES, cluster -> new Run(cluster).run()));
    }
}
