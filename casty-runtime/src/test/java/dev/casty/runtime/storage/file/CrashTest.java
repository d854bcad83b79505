package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.file.segment.Segment;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Tests recovery after random crashes and disk failures, and that failures leave no file open. */
class CrashTest {
    private static final int SEGMENT = 4096;

    /** Writes enough for several segments and their compaction. Some actors write only once. */
    private static void run(Workload workload, OpenJournal journal) {
        for (int i = 0; i < 120; i++) {
            workload.append(journal, i % 3 == 0 ? "/once-" + i : "/" + i % 3);
            if (i % 4 == 3) {
                journal.keys(); // ends the batch
            }
        }
    }

    private static void check(Workload workload, CrashingStorage found, String what) {
        try (var again = FileLog.open(found, SEGMENT)) {
            assertThat(workload.violations(again)).as(what).isEmpty();
        } catch (JournalException e) {
            fail(what + ": " + e.getMessage(), e);
        }
    }

    @Test
    void acknowledgedEntriesSurviveACrashAtAnyStep() {
        int last = stepsOf(Integer.MAX_VALUE);
        int seeds = Depth.of(1, 1, 80);
        assertThat(last).isGreaterThan(100);
        Seeds.forEach(seeds, seed -> {
            for (int step = 2; step <= last; step += Depth.stride()) {
                crashAt(step, seed);
            }
        });
    }

    private static int stepsOf(int stop) {
        var storage = new CrashingStorage().stopAt(stop);
        try (var journal = FileLog.open(storage, SEGMENT)) {
            run(new Workload(), journal);
        }
        return storage.steps();
    }

    private static void crashAt(int step, long seed) {
        var workload = new Workload();
        var storage = new CrashingStorage().stopAt(step);
        try (var journal = FileLog.open(storage, SEGMENT)) {
            run(workload, journal);
        } catch (JournalException stopped) {
            // crashed during recovery
        }
        var random = new SplittableRandom(seed * 1_000_003L + step);
        check(workload, storage.afterCrash(random), "step " + step + ", seed " + seed);
        check(workload, storage.afterKill(), "killed at step " + step);
    }

    @Test
    void entriesRecoveredAfterAKillSurviveAPowerFailure() {
        int last = stepsOf(Integer.MAX_VALUE);
        Seeds.forEach(4, seed -> {
            for (int step = 2; step <= last; step += Depth.stride()) {
                killAt(step, seed);
            }
        });
    }

    private static void killAt(int step, long seed) {
        var what = "killed at step " + step + ", seed " + seed;
        var workload = new Workload();
        var storage = new CrashingStorage().stopAt(step);
        try (var journal = FileLog.open(storage, SEGMENT)) {
            run(workload, journal);
        } catch (JournalException stopped) {
            // crashed during recovery
        }
        var killed = storage.afterKill();
        try (var journal = FileLog.open(killed, SEGMENT)) {
            // An actor may reply from its recovered state immediately.
            workload.acknowledge(journal::read);
            var random = new SplittableRandom(seed * 1_000_003L + step);
            check(workload, killed.afterCrash(random), what + ", and the machine stops when the next one has read");
            workload.append(journal, "/0");
            journal.keys();
            check(workload, killed.afterCrash(random), what + ", and the machine stops when the next one has written");
        }
    }

    @Test
    void aSecondCrashDuringRecoveryLosesNothing() {
        int last = stepsOf(Integer.MAX_VALUE);
        Seeds.forEach(Depth.scaled(200), seed -> {
            var random = new SplittableRandom(seed);
            var workload = new Workload();
            var storage = new CrashingStorage().stopAt(random.nextInt(2, last));
            for (int crash = 0; crash < 3; crash++) {
                try (var journal = FileLog.open(storage, SEGMENT)) {
                    assertThat(workload.violations(journal)).as("seed " + seed).isEmpty();
                } catch (JournalException stopped) {
                    assertThat(stopped).as("seed " + seed).hasMessageContaining("the machine has stopped");
                }
                storage = storage.afterCrash(random).stopAt(random.nextInt(2, 12));
            }
            check(workload, storage.afterCrash(random), "seed " + seed);
        });
    }

    @Test
    void aPowerFailureDuringRecoveryFromAKillLosesNothing() {
        int last = stepsOf(Integer.MAX_VALUE);
        for (int step = 2; step <= last; step += Depth.stride()) {
            var workload = new Workload();
            var storage = new CrashingStorage().stopAt(step);
            try (var journal = FileLog.open(storage, SEGMENT)) {
                run(workload, journal);
            } catch (JournalException stopped) {
                // crashed during recovery
            }
            stopWhileOpened(workload, storage, "killed at step " + step);
        }
    }

    private static void stopWhileOpened(Workload workload, CrashingStorage storage, String what) {
        boolean stopped = true;
        for (int step = 1; stopped; step++) {
            var killed = storage.afterKill().stopAt(step);
            try {
                FileLog.open(killed, SEGMENT).close();
                stopped = killed.hasStopped();
            } catch (JournalException e) {
                assertThat(e).hasMessageContaining("the machine has stopped");
            }
            // The worst case: all unsynced writes are lost.
            check(workload, killed.afterCrash(() -> 0), what + ", stopped at step " + step);
        }
    }

    private static CrashingStorage closed(Workload workload) {
        var storage = new CrashingStorage();
        try (var journal = FileLog.open(storage, SEGMENT)) {
            run(workload, journal);
        }
        return storage;
    }

    @Test
    void aTornTailIsZeroed() {
        var storage = new CrashingStorage();
        var journal = FileLog.open(storage, SEGMENT);
        append(journal, 1).join();
        var contents = storage.afterKill().contents();
        journal.close();
        var bytes = contents.get(Segment.name(1));
        Arrays.fill(bytes, 2000, 3000, (byte) 7);

        var found = CrashingStorage.of(contents);
        try (var again = FileLog.open(found, SEGMENT)) {
            assertThat(again.read("/a").sequence()).isEqualTo(1);
            assertThat(found.contents().get(Segment.name(1))[2500]).isZero();
        }
    }

    private static CompletableFuture<Void> append(OpenJournal journal, long sequence) {
        return append(journal, sequence, 1000);
    }

    private static CompletableFuture<Void> append(OpenJournal journal, long sequence, int bytes) {
        return appendTo(journal::append, sequence, bytes);
    }

    private static CompletableFuture<Void> appendTo(Workload.Appender journal, long sequence, int bytes) {
        var done = new CompletableFuture<Void>();
        journal.append("/a", sequence, Kind.CHANGE, new byte[bytes], new Receipt() {
            @Override
            public void safe() {
                done.complete(null);
            }

            @Override
            public void failed(JournalException cause) {
                done.completeExceptionally(cause);
            }
        });
        return done;
    }

    @Test
    void repeatedClosingLeavesSpaceForTheSeal() {
        // In some iterations, the last record ends just before the end of the segment.
        for (int left = 0; left < SEGMENT / 3; left += Depth.stride()) {
            var storage = new CrashingStorage();
            long sequence = 0;
            for (int run = 0; run < 8; run++) {
                try (var journal = FileLog.open(storage, SEGMENT)) {
                    assertThat(journal.read("/a").sequence()).isEqualTo(sequence);
                    if (run % 4 == 0) {
                        append(journal, ++sequence, SEGMENT - left).join();
                    }
                }
            }
            assertThat(storage.contents().values()).allMatch(each -> each.length <= SEGMENT);
        }
    }

    @Test
    void aFailedSyncIsNotRetried() throws IOException {
        var storage = new CrashingStorage();
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            var first = appendTo(log::append, 1, 1000);
            log.flush();
            log.idle(); // so that the next sync belongs to the next entry
            storage.failOnce("force");
            var second = appendTo(log::append, 2, 1000);
            log.flush();

            assertThat(first).isCompleted();
            assertThatThrownBy(second::join)
                    .hasCauseInstanceOf(JournalException.class)
                    .hasMessageContaining("simulated failure of force");
            assertThatThrownBy(() -> appendTo(log::append, 2, 1000).join())
                    .hasMessageContaining("rejects all further writes");
        }
    }

    @Test
    void writesDroppedByAFailedSyncAreRewrittenDuringRecovery() throws IOException {
        var storage = new CrashingStorage();
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            appendTo(log::append, 1, 1000);
            log.flush();
            log.idle(); // so that the next sync belongs to the next entry
            storage.failOnce("force");
            appendTo(log::append, 2, 100);
            log.flush();
        }
        // Only the process ends. The next one sees what was written, and relies on it.
        var killed = storage.afterKill();
        try (var log = new StepwiseLog(killed, SEGMENT)) {
            assertThat(log.read("/a").sequence()).isEqualTo(2);
            appendTo(log::append, 3, 100);
            log.flush();
            try (var after = new StepwiseLog(killed.afterCrash(() -> 0), SEGMENT)) {
                assertThat(after.read("/a").sequence()).isEqualTo(3);
            }
        }
    }

    @Test
    void aFailureToCreateASegmentIsRetried() {
        var storage = new CrashingStorage();
        try (var journal = FileLog.open(storage, SEGMENT)) {
            append(journal, 1).join();
            append(journal, 2).join();
            append(journal, 3).join();
            storage.fail("open");
            assertThatThrownBy(() -> append(journal, 4).join())
                    .isInstanceOf(CompletionException.class)
                    .hasCauseInstanceOf(JournalFullException.class)
                    .hasMessageContaining("can't be created: simulated failure of open");
            assertThatThrownBy(() -> append(journal, 5).join()).hasMessageContaining("is out of sequence, expected 4");
            assertThat(journal.read("/a").sequence()).isEqualTo(3);
            storage.fail(null);
            append(journal, 4).join();
        }
        try (var journal = FileLog.open(storage.afterKill(), SEGMENT)) {
            assertThat(journal.read("/a").entries()).hasSize(4);
        }
    }

    @Test
    void aFailureToSyncANewSegmentIsNotRetried() {
        for (var operation : List.of("force", "rename")) {
            var storage = new CrashingStorage();
            try (var journal = FileLog.open(storage, SEGMENT)) {
                storage.failOnce(operation);
                assertThatThrownBy(() -> append(journal, 1).join())
                        .hasMessageContaining("simulated failure of " + operation);
                assertThatThrownBy(() -> append(journal, 1).join()).hasMessageContaining("rejects all further writes");
            }
        }
    }

    @Test
    void aDamagedJournalLeavesNoFileOpen() {
        var damaged = CrashingStorage.of(closed(new Workload()).contents());
        var name =
                damaged.list().stream().filter(Segment::isSegment).findFirst().orElseThrow();
        var bytes = damaged.contents().get(name);
        bytes[100] ^= 1;
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> FileLog.open(damaged, SEGMENT)).hasMessageContaining("is damaged at offset");
            assertThat(damaged.openFiles()).isZero();
        }
        bytes[100] ^= 1;
        FileLog.open(damaged, SEGMENT).close();
        assertThat(damaged.openFiles()).isZero();
    }

    @Test
    void aFailureAtAnyStepOfRecoveryLeavesNoFileOpen() {
        var contents = closed(new Workload()).contents();
        int step = 1;
        for (boolean failed = true; failed; step++) {
            var storage = CrashingStorage.of(contents).stopAt(step);
            try {
                FileLog.open(storage, SEGMENT).close();
                failed = storage.hasStopped();
            } catch (JournalException e) {
                assertThat(e).hasMessageContaining("the machine has stopped");
            }
            assertThat(storage.openFiles()).as("step " + step).isZero();
        }
        assertThat(step).isGreaterThan(5);
    }
}
