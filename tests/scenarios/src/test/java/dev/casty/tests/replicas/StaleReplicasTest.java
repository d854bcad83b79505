package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A deleted actor stays deleted, although a node that missed the deletion becomes a replica again. */
class StaleReplicasTest {
    private static final int ACTORS = 12;
    private static final int ROUNDS = 3;
    private static final Duration UNTIL_REPLACED = Duration.ofSeconds(45);
    private static final Duration UNTIL_SETTLED = Duration.ofSeconds(15);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void theOwnerDiesBeforeAReturningNodeIsUpToDate() {
        ClusterSimulation.run(1, 3, cluster -> {
            for (int actor = 0; actor < ACTORS; actor++) {
                tally(cluster, 0, actor).ask(new Tally.Add(1));
            }
            cluster.advance(Duration.ofSeconds(1));
            cluster.kill(2);
            cluster.advance(UNTIL_REPLACED);
            for (int actor = 0; actor < ACTORS; actor++) {
                tally(cluster, 0, actor).ask(new Tally.Delete());
            }
            cluster.restart(2);
            cluster.fillDisk(2, true);
            cluster.advance(UNTIL_SETTLED);
            cluster.kill(1);
            cluster.fillDisk(2, false);
            cluster.advance(UNTIL_SETTLED);

            for (int actor = 0; actor < ACTORS; actor++) {
                assertThat(tally(cluster, 0, actor).ask(new Tally.All(), TIMEOUT))
                        .isEmpty();
            }
        });
    }

    @Test
    void deletionsAndWritesSurviveRandomFaults() {
        Seeds.forEach(
                Depth.of(1, 8, 400),
                seed -> ClusterSimulation.run(seed, 3 + (int) (seed % 2), cluster -> new Scenario(cluster).run()));
    }

    private static TallyRef tally(ClusterSimulation cluster, int node, int actor) {
        return cluster.node(node).actor("tally-" + actor, TallyRef.spec().scope(ClusterScope.replicas(3)));
    }

    /** In each round one node misses some writes and deletions, and a second fault overlaps with its return. */
    private static final class Scenario {
        private final ClusterSimulation cluster;
        private final SplittableRandom random;
        /** For each actor, the acknowledged numbers that no deletion can have removed. */
        private final List<Set<Long>> present = new ArrayList<>();
        /** The numbers that an acknowledged deletion has removed. */
        private final Set<Long> deleted = new HashSet<>();

        private long lastNumber;

        Scenario(ClusterSimulation cluster) {
            this.cluster = cluster;
            random = new SplittableRandom(cluster.seed());
            for (int actor = 0; actor < ACTORS; actor++) {
                present.add(new HashSet<>());
            }
        }

        void run() {
            for (int round = 0; round < ROUNDS; round++) {
                int away = random.nextInt(cluster.size());
                int second = (away + 1 + random.nextInt(cluster.size() - 1)) % cluster.size();
                writeAndDelete(second);
                var comeBack = takeDown(away);
                cluster.advance(random.nextInt(4) == 0 ? UNTIL_SETTLED : UNTIL_REPLACED);
                writeAndDelete(second);
                comeBack.run();
                cluster.fillDisk(away, random.nextInt(4) > 0);
                cluster.advance(Duration.ofMillis(random.nextLong(UNTIL_SETTLED.toMillis())));
                comeBack = takeDown(second);
                cluster.fillDisk(away, false);
                cluster.advance(UNTIL_SETTLED);
                comeBack.run();
                cluster.advance(UNTIL_SETTLED);
                check(away);
            }
        }

        /** Returns the action that ends the fault. */
        private Runnable takeDown(int node) {
            switch (random.nextInt(3)) {
                case 0 -> {
                    cluster.kill(node);
                    return () -> cluster.restart(node);
                }
                case 1 -> {
                    cluster.isolate(node);
                    return cluster::heal;
                }
                default -> {
                    cluster.pause(node, true);
                    return () -> cluster.pause(node, false);
                }
            }
        }

        private void writeAndDelete(int node) {
            for (int actor = 0; actor < ACTORS; actor++) {
                var numbers = present.get(actor);
                try {
                    if (random.nextInt(3) == 0) {
                        var doomed = Set.copyOf(numbers);
                        numbers.clear();
                        tally(cluster, node, actor).ask(new Tally.Delete(), TIMEOUT);
                        deleted.addAll(doomed);
                    } else {
                        tally(cluster, node, actor).ask(new Tally.Add(++lastNumber), TIMEOUT);
                        numbers.add(lastNumber);
                    }
                } catch (AskException unknownOutcome) {
                    // Either outcome is allowed.
                }
            }
        }

        /** A node that has been away may learn only from this ask that the actor has moved. */
        private List<Long> read(int node, int actor) {
            try {
                return readOnce(node, actor);
            } catch (OwnerUnavailableException staleRoute) {
                return readOnce(node, actor);
            }
        }

        private List<Long> readOnce(int node, int actor) {
            try {
                return tally(cluster, node, actor).ask(new Tally.All(), TIMEOUT);
            } catch (ActorStoppedException absent) {
                // A node that missed the deletion still knows the old location, so its spawn created nothing.
                return List.of();
            }
        }

        private void check(int node) {
            for (int actor = 0; actor < ACTORS; actor++) {
                assertThat(read(node, actor))
                        .as("actor %d with seed %d", actor, cluster.seed())
                        .noneMatch(deleted::contains)
                        .containsAll(present.get(actor));
            }
        }
    }
}
