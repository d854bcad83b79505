package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.history.History;
import dev.casty.testkit.history.Linearizability;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Simulates minutes in which nodes leave, are killed, paused, isolated and restarted in turn, and return with their
 * own, a stale, an empty or a full disk, while the founders change. No acknowledged write may be lost, two actors of
 * one name must never reply, and in the end every node must reach every actor.
 */
@Slow
class DisksSeedsTest {
    private static final int SEEDS = Depth.of(2, 5, 2_000);
    private static final int FOUNDERS = 3;
    private static final int ACTORS = 4;
    private static final int LOSSES = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration BUSY = Duration.ofSeconds(20);

    @Test
    void noAcknowledgedWriteIsLostWhateverDiskANodeReturnsWith() {
        Seeds.forEach(SEEDS, seed -> run(seed));
    }

    private static void run(long seed) {
        var history = new History<Record, List<Long>>();
        ClusterSimulation.run(seed, FOUNDERS, cluster -> new Run(cluster, history).play());
        var report = Linearizability.check(history.operations(), new TallyModel());
        assertThat(report.isExplained()).as("seed %d: %s", seed, report).isTrue();
    }

    private static final class Run {
        private final ClusterSimulation cluster;
        private final History<Record, List<Long>> history;
        private final SplittableRandom random;
        private final boolean[] up;
        private final boolean[] kept;
        private long numbers;

        Run(ClusterSimulation cluster, History<Record, List<Long>> history) {
            this.cluster = cluster;
            this.history = history;
            random = new SplittableRandom(cluster.seed());
            int others = random.nextInt(3);
            for (int i = 0; i < others; i++) {
                cluster.join();
            }
            up = new boolean[cluster.size()];
            kept = new boolean[cluster.size()];
            Arrays.fill(up, true);
        }

        void play() {
            for (int loss = 0; loss < LOSSES; loss++) {
                work(BUSY);
                recover();
                if (random.nextInt(4) == 0) {
                    rollingRestart();
                    continue;
                }
                int one = random.nextInt(cluster.size());
                stop(one);
                work(Duration.ofSeconds(random.nextInt(40)));
                int other = random.nextInt(cluster.size());
                if (up[other] && random.nextBoolean()) {
                    // This node keeps its disk, so every acknowledged write is still on two disks.
                    stop(other);
                    work(Duration.ofSeconds(random.nextInt(10)));
                    restart(other);
                }
                changeDisk(one);
                restart(one);
            }
            work(BUSY);
            recover();
            for (int node = 0; node < cluster.size(); node++) {
                for (int actor = 0; actor < ACTORS; actor++) {
                    readWithRetries(node, actor);
                }
            }
        }

        /**
         * Waits until it is safe to lose the next disk. Asks each actor first, because an actor whose owner is gone
         * only then gets a new owner, which detects the missing replicas.
         */
        private void recover() {
            for (int actor = 0; actor < ACTORS; actor++) {
                readWithRetries(random.nextInt(cluster.size()), actor);
            }
            Recovery.await(cluster, FOUNDERS);
        }

        /** Performs a rolling restart, moving on as soon as each node is ready. */
        private void rollingRestart() {
            for (int node = 0; node < cluster.size(); node++) {
                stop(node);
                restart(node);
                int rolled = node;
                assertThat(cluster.await(
                                TIMEOUT, () -> cluster.node(rolled).health().ready()))
                        .as("node %d is ready", node)
                        .isTrue();
                work(Duration.ofSeconds(random.nextInt(5)));
            }
        }

        private void stop(int node) {
            up[node] = false;
            if (random.nextInt(3) == 0) {
                cluster.leave(node);
            } else {
                cluster.kill(node);
            }
        }

        private void restart(int node) {
            cluster.restart(node);
            up[node] = true;
        }

        private void changeDisk(int node) {
            switch (random.nextInt(4)) {
                case 0 -> cluster.loseJournal(node);
                case 1 -> {
                    if (kept[node]) {
                        cluster.restoreJournal(node);
                    }
                }
                default -> {
                    cluster.keepJournal(node);
                    kept[node] = true;
                }
            }
        }

        /** Sends asks from all nodes. Occasionally fills a disk for a while, and pauses or isolates a node. */
        private void work(Duration time) {
            var end = cluster.now().plus(time);
            int full = random.nextInt(2 * cluster.size());
            if (full < cluster.size()) {
                cluster.fillDisk(full, true);
            }
            int silent = random.nextInt(cluster.size());
            switch (random.nextInt(4)) {
                case 0 -> cluster.pause(silent, true);
                case 1 -> cluster.isolate(silent);
                default -> {}
            }
            while (cluster.now().compareTo(end) < 0) {
                ask(random.nextInt(cluster.size()), random.nextInt(ACTORS));
                cluster.advance(Duration.ofMillis(random.nextInt(4_000)));
                if (random.nextInt(6) == 0 && full < cluster.size()) {
                    cluster.fillDisk(full, false);
                }
            }
            if (full < cluster.size()) {
                cluster.fillDisk(full, false);
            }
            cluster.pause(silent, false);
            cluster.heal();
            restartOutdated();
        }

        /** Restarts the nodes that fail their liveness check, as an orchestrator would. */
        private void restartOutdated() {
            for (int node = 0; node < cluster.size(); node++) {
                if (up[node] && !cluster.node(node).health().live()) {
                    cluster.kill(node);
                    cluster.restart(node);
                }
            }
        }

        private void ask(int node, int actor) {
            if (up[node]) {
                var tally = tally(node, actor);
                var add = new Tally.AddAndTell(numbers++);
                history.askAsync("tally-" + actor, add, () -> tally.askAsync(add, TIMEOUT));
            }
        }

        private TallyRef tally(int node, int actor) {
            return cluster.node(node).actor("tally-" + actor, TallyRef.spec().scope(ClusterScope.replicas(3)));
        }

        private void readWithRetries(int node, int actor) {
            var tally = tally(node, actor);
            for (int attempt = 0; ; attempt++) {
                try {
                    history.ask("tally-" + actor, new Tally.All(), () -> tally.ask(new Tally.All(), TIMEOUT));
                    return;
                } catch (AskException e) {
                    if (attempt == 3) {
                        throw new AssertionError("node " + node + " gets no answer from tally-" + actor, e);
                    }
                    cluster.advance(Duration.ofSeconds(2));
                }
            }
        }
    }
}
