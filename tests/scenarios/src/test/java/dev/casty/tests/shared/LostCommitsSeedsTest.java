package dev.casty.tests.shared;

import static dev.casty.tests.shared.LostCommitsTest.purse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Transfers that the shared journal loses are lost whole, however late a node notices the loss. */
class LostCommitsSeedsTest {
    private static final int PURSES = 6;
    private static final int LOSSES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void moneyIsNeitherCreatedNorDestroyed() {
        Seeds.forEach(
                Depth.of(1, 10, 400),
                seed -> ClusterSimulation.runWithSharedJournal(seed, 3, cluster -> new Scenario(cluster).run()));
    }

    private static final class Scenario {
        private final ClusterSimulation cluster;
        private final SplittableRandom random;

        Scenario(ClusterSimulation cluster) {
            this.cluster = cluster;
            random = new SplittableRandom(cluster.seed());
        }

        void run() {
            assertThat(total()).isEqualTo(PURSES * Purse.OPENING_BALANCE);
            for (int loss = 0; loss < LOSSES; loss++) {
                loseCommits();
                cluster.advance(Duration.ofSeconds(40));
                assertThat(total()).as("after loss %d", loss).isEqualTo(PURSES * Purse.OPENING_BALANCE);
            }
            IntStream.range(0, cluster.size()).forEach(cluster::kill);
            IntStream.range(0, cluster.size()).forEach(cluster::restart);
            assertThat(total()).as("in the journal").isEqualTo(PURSES * Purse.OPENING_BALANCE);
        }

        private void loseCommits() {
            int victim = random.nextInt(cluster.size());
            int client = (victim + 1) % cluster.size();
            transfer(client, 10, 5);
            cluster.keepSharedJournal();
            transfer(client, 10, random.nextBoolean() ? 2 : 500);
            var recover = disturb(victim);
            transfer(client, random.nextInt(10), 5);
            cluster.restoreSharedJournal();
            transfer(client, 20, random.nextBoolean() ? 5 : 800);
            recover.run();
            transfer(client, 10, 100);
        }

        /** Keeps a node from noticing the loss, or delays its messages. Returns the action that ends the fault. */
        private Runnable disturb(int node) {
            switch (random.nextInt(5)) {
                case 0 -> {
                    cluster.kill(node);
                    return () -> cluster.restart(node);
                }
                case 1 -> {
                    cluster.pause(node, true);
                    return () -> cluster.pause(node, false);
                }
                case 2 -> {
                    cluster.cutJournal(node, true);
                    return () -> cluster.cutJournal(node, false);
                }
                case 3 -> {
                    cluster.isolate(node);
                    return cluster::heal;
                }
                default -> {
                    return () -> {};
                }
            }
        }

        private void transfer(int node, int times, int maxPauseMillis) {
            for (int i = 0; i < times; i++) {
                try {
                    var to = purse(cluster, node, "purse-" + random.nextInt(PURSES));
                    purse(cluster, node, "purse-" + random.nextInt(PURSES))
                            .send(new Purse.Transfer(to, 1 + random.nextInt(100)));
                } catch (AskException unavailable) {
                    // A transfer that never starts doesn't change the total.
                }
                cluster.advance(Duration.ofMillis(random.nextInt(maxPauseMillis)));
            }
        }

        private long total() {
            return IntStream.range(0, PURSES)
                    .mapToLong(each -> purse(cluster, 0, "purse-" + each).ask(new Purse.Balance(), TIMEOUT))
                    .sum();
        }
    }
}
