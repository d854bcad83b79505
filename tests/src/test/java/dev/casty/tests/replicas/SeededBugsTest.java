package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.history.Linearizability;
import dev.casty.testkit.history.Operation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that {@link ReplicasSeedsTest} finds deliberate bugs. The searches run at night, because they test the tests
 * and may need hundreds of seeds. Other builds check that epochs and fencing are safe without leases.
 */
@Slow
class SeededBugsTest {
    /** The number of seeds to try before a bug counts as not found. */
    private static final int MAX_SEEDS = 200;

    private static final int SEEDS = Depth.of(2, 6, 800);

    @TempDir
    Path folder;

    /** Returns the linearizability violations of a seed, or an empty string. */
    private static final class All implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            return violations(FaultyCluster.run(seed));
        }
    }

    /** Ignores reads, whose correctness depends on leases alone. */
    private static final class Changes implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            return violations(FaultyCluster.run(seed).stream()
                    .filter(each -> !(each.input() instanceof Tally.All))
                    .toList());
        }
    }

    /** Checks clusters with a shared journal. */
    private static final class Shared implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            return violations(FaultyCluster.runWithSharedJournal(seed));
        }
    }

    /** Checks clusters with a shared journal, ignoring reads. */
    private static final class SharedChanges implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            return violations(FaultyCluster.runWithSharedJournal(seed).stream()
                    .filter(each -> !(each.input() instanceof Tally.All))
                    .toList());
        }
    }

    /** Checks that no singleton sends a heartbeat after its successor has started. */
    private static final class Heartbeats implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            var tokens = SingletonSeedsTest.run(seed);
            return tokens.stream().sorted().toList().equals(tokens) ? "" : "tokens of singletons went back";
        }
    }

    private static String violations(List<Operation<Record, List<Long>>> operations) {
        var report = Linearizability.check(operations, new TallyModel());
        return report.violations().isEmpty() ? "" : report.toString();
    }

    @Test
    @EnabledIfSystemProperty(named = "casty.depth", matches = "night")
    void aReplyBeforeAQuorumHasTheChangeIsFound() throws Exception {
        find(
                SeededBug.inCluster()
                        .change(
                                "replicated/quorum/QuorumPrimary.java",
                                "streams.durableOn(shard.requiredAcks())",
                                "streams.durableOn(1)"),
                All.class);
    }

    @Test
    @EnabledIfSystemProperty(named = "casty.depth", matches = "night")
    void aReadThatIsSkippedByANewOwnerIsFound() throws Exception {
        find(
                SeededBug.inCluster()
                        .change(
                                "replicated/quorum/QuorumPrimary.java",
                                "if (known < shard.readQuorum(replicaSet.previous().size()))",
                                "if (known < 0)"),
                All.class);
    }

    @Test
    @EnabledIfSystemProperty(named = "casty.depth", matches = "night")
    void aLeaseThatIsNotCheckedIsFound() throws Exception {
        find(withoutLeases(), Heartbeats.class);
    }

    /** Leases exclude a second owner as long as clocks advance; epochs do so even if they don't. */
    @Test
    @EnabledIfSystemProperty(named = "casty.depth", matches = "night")
    void anEpochThatIsNotCheckedIsFound() throws Exception {
        find(
                withoutLeases()
                        .change(
                                "replicated/quorum/BackupReplica.java",
                                "if (request.epoch() < newest)",
                                "if (request.epoch() < 0)")
                        .change(
                                "replicated/quorum/BackupReplica.java",
                                " && store.epoch(start.shard()) == start.epoch()",
                                "")
                        .change(
                                "replicated/quorum/QuorumPrimary.java",
                                "if (store.epoch(shard) != epoch)",
                                "if (epoch < 0)"),
                Changes.class);
    }

    @Test
    void epochsAlonePreventLostChanges() throws Exception {
        var checker = withoutLeases().loadChecker(Changes.class, folder);
        Seeds.forEach(SEEDS, seed -> assertThat(checker.apply(seed)).isEmpty());
    }

    @Test
    @EnabledIfSystemProperty(named = "casty.depth", matches = "night")
    void acknowledgingAChangeWithAnUnknownOutcomeIsFound() throws Exception {
        find(
                SeededBug.inCluster()
                        .change(
                                "sharedjournal/FencedPrimary.java",
                                "switch (cause) {",
                                "if (cause instanceof JournalUnavailableException) { receipt.safe(); return; } switch"
                                        + " (cause) {"),
                Shared.class);
    }

    @Test
    @EnabledIfSystemProperty(named = "casty.depth", matches = "night")
    void aLeaseThatIsNotCheckedIsFoundWithASharedJournal() throws Exception {
        find(withoutLeases(), Shared.class);
    }

    @Test
    void sharedJournalFencingAlonePreventsLostChanges() throws Exception {
        var checker = withoutLeases().loadChecker(SharedChanges.class, folder);
        Seeds.forEach(SEEDS / 2, seed -> assertThat(checker.apply(seed)).isEmpty());
    }

    /** Models a machine whose clock has stopped. */
    private static SeededBug withoutLeases() {
        return SeededBug.inCluster()
                .change(
                        "lease/LocalLease.java",
                        "return held && loop.nanoTime() - validUntil < 0 && !wasSuspended();",
                        "return held;");
    }

    private void find(SeededBug bug, Class<? extends LongFunction<String>> checkerClass) throws Exception {
        var checker = bug.loadChecker(checkerClass, folder);
        var failures = new ArrayList<AssertionError>();
        // Every build uses the same seeds, so that a rarely found bug cannot fail the build at random.
        for (long seed = 0; seed < MAX_SEEDS; seed++) {
            String found;
            try {
                found = checker.apply(seed);
            } catch (AssertionError e) {
                failures.add(e); // For example a lack of replies: also wrong, but not a finding of the checker.
                continue;
            }
            if (!found.isEmpty()) {
                System.out.println("found by seed " + seed + ": " + found);
                return;
            }
        }
        throw new AssertionError("not found by " + MAX_SEEDS + " seeds; failures: " + failures);
    }
}
