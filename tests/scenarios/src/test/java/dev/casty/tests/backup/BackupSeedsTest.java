package dev.casty.tests.backup;

import static dev.casty.tests.patience.SimulatedClusters.eventuallyAnswered;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.backup.BackupResult;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.JournalException;
import dev.casty.tests.fixtures.Scratch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a backup while accounts transfer money by delivery and nodes are killed, and restores it with the journals at
 * other addresses. Every transfer that was acknowledged before the backup must be there, and no money may be created or
 * lost, also by the transfers after the restore.
 */
@Slow
class BackupSeedsTest {
    private static final int SEEDS = Depth.of(3, 8, 1_000);
    private static final int NODES = 5;
    private static final int MAX_BACKUPS = 20;

    @TempDir
    private Path scratch;

    @Test
    void aRestoredBackupHasEveryAcknowledgedTransferExactlyOnce() {
        var runs = new ArrayList<Outcome>();
        long count = Seeds.forEach(SEEDS, seed -> runs.add(run(seed, true)));

        long partial = runs.stream().filter(Outcome::lacksNode).count();
        long repeated = runs.stream().filter(Outcome::wasRepeated).count();
        System.out.println(count + " backups, " + partial + " without a node, " + repeated + " after a failed one");
        if (count >= 100) {
            assertThat(partial).isBetween(1L, count - 1);
            assertThat(repeated).isPositive();
        }
    }

    @Test
    void withoutThePauseTheSumIsWrong() {
        var failures = LongStream.rangeClosed(1, 50)
                .mapToObj(seed -> Assertions.catchThrowable(() -> run(seed, false)))
                .filter(Objects::nonNull);

        assertThat(failures.anyMatch(each -> each.toString().contains("the sum of all balances")))
                .isTrue();
    }

    private record Outcome(boolean lacksNode, boolean wasRepeated) {}

    private Outcome run(long seed, boolean pauses) {
        var outcome = new AtomicReference<Outcome>();
        Site.run(seed, NODES, scratch, pauses, site -> outcome.set(new Run(site).play()));
        return outcome.get();
    }

    private static final class Run {
        private final Site site;
        private final SplittableRandom random;
        private final Set<Long> acknowledged = new HashSet<>();
        private long lastId;

        Run(Site site) {
            this.site = site;
            random = new SplittableRandom(site.cluster.seed());
        }

        Outcome play() {
            site.cluster.delay(Duration.ofMillis(1), Duration.ofMillis(random.nextInt(1, 6)));
            site.cluster.slowDisk(random.nextInt(NODES), Duration.ZERO, Duration.ofMillis(1));
            while (acknowledged.size() < 10) {
                transfer();
            }
            for (int attempt = 0; attempt < MAX_BACKUPS; attempt++) {
                var required = new HashSet<>(acknowledged);
                var backup = backUp(attempt == 0 ? random.nextInt(3) : 0);
                if (!backup.isCompletedExceptionally()) {
                    restore(backup.resultNow(), required);
                    return new Outcome(!backup.resultNow().missingNodes().isEmpty(), attempt > 0);
                }
                assertThat(backup.exceptionNow()).isInstanceOf(JournalException.class);
                site.restartAll();
                site.cluster.advance(Duration.ofSeconds(1));
            }
            throw new AssertionError("no backup has succeeded, although all nodes are running");
        }

        /** Kills nodes, possibly the one that takes the backup, at any step. Some return while it is still running. */
        private CompletableFuture<BackupResult> backUp(int kills) {
            var backup = site.startBackup(anyNode());
            var end = site.cluster.now().plusMinutes(2);
            for (int step = 0, left = kills; !backup.isDone(); step++) {
                assertThat(site.cluster.now()).as("the end of the backup").isLessThan(end);
                if (left > 0 && random.nextInt(20) == 0) {
                    left--;
                    site.kill(anyNode());
                } else if (random.nextInt(100) == 0) {
                    site.restartAll();
                }
                if (step < 100 || site.journals().stream().anyMatch(PausingJournal::isPaused)) {
                    transfer();
                } else {
                    site.cluster.advance(Duration.ofMillis(50));
                }
            }
            return backup;
        }

        private void restore(BackupResult backup, Set<Long> required) {
            var nodes = new ArrayList<>(IntStream.range(0, NODES).boxed().toList());
            Collections.shuffle(nodes, random);
            site.restore(backup, nodes);
            Scratch.delete(backup.directory());
            eventuallyAnswered(site.cluster, () -> Bank.assertSettled(site.node(anyNode()), required));

            // A delivery id that was used again would be dropped as a duplicate.
            acknowledged.clear();
            while (acknowledged.size() < 10) {
                transfer();
            }
            required.addAll(acknowledged);
            eventuallyAnswered(site.cluster, () -> Bank.assertSettled(site.node(anyNode()), required));
        }

        private void transfer() {
            long id = ++lastId;
            assertThat(id).as("the number of transfers").isLessThan(20_000);
            var _ = Bank.transfer(site.node(anyNode()), id, random).thenRun(() -> acknowledged.add(id));
            site.cluster.advance(Duration.ofMillis(random.nextInt(1, 20)));
        }

        private int anyNode() {
            var running = site.running();
            return running.get(random.nextInt(running.size()));
        }
    }
}
