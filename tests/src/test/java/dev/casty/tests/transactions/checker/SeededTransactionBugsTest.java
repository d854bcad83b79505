package dev.casty.tests.transactions.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.tests.replicas.SeededBug;
import java.nio.file.Path;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the scenarios detect the absence of each part of the protocol. */
@Slow
class SeededTransactionBugsTest {
    private static final int MAX_SEEDS = 600;

    /** Few seeds delay a commit until its participant has recovered, so the search starts at one that is known to. */
    private static final long LATE_COMMIT_SEED = 436;

    @TempDir
    Path folder;

    private static final class InCluster implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            try {
                Scenarios.inCluster(seed);
                return "";
            } catch (AssertionError e) {
                return String.valueOf(e.getMessage());
            }
        }
    }

    @Test
    void readsWithoutAHoldAreDetected() throws Exception {
        var bug = SeededBug.inRuntime()
                .change(
                        "durable/transaction/Enlistment.java",
                        "return isHeld() ? await(send(step)) : acquire(step);",
                        """
                        boolean wasHeld = isHeld();
                        var result = wasHeld ? await(send(step)) : acquire(step);
                        if (!wasHeld && attempt.requestId().isEmpty() && step.toString().matches("Wait.*|.*Read.*")) {
                            end(Step.Outcome.ABORTED);
                            holder = null;
                        }
                        return result;
                        """);

        assertThat(find(bug, 1)).containsAnyOf("no serial order", "inconsistent");
    }

    @Test
    void aRecoveryWithoutFencingIsDetected() throws Exception {
        var bug = SeededBug.inCluster()
                .change(
                        "sharedjournal/FencedPrimary.java",
                        "loop.execute(() -> close(\"the outcome of a transaction is unknown\"));",
                        "");

        assertThat(find(bug, LATE_COMMIT_SEED)).containsAnyOf("no serial order", "inconsistent", "the successor of");
    }

    @Test
    void separateCommitsAreDetected() throws Exception {
        var bug = SeededBug.inRuntime()
                .change("durable/transaction/Coordinator.java", "commit.submitTo(transactions.journal());", """
                    entries.forEach(each -> Commit.of(each, each == entries.getLast() ? commit.receipt() : new Receipt() {
                        public void safe() {}
                        public void failed(JournalException cause) {}
                    }).submitTo(transactions.journal()));
                    """);

        assertThat(find(bug, 1)).containsAnyOf("the stored writes of", "inconsistent", "never existed");
    }

    private String find(SeededBug bug, long firstSeed) throws Exception {
        var violation = LongStream.range(firstSeed, firstSeed + MAX_SEEDS)
                .mapToObj(bug.loadChecker(InCluster.class, folder))
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse("");
        System.out.println("found: " + violation.lines().findFirst().orElse("nothing"));
        return violation;
    }
}
