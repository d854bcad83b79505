package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which writes a full disk rejects, which succeed, and what is recovered afterwards. */
class FullDiskTest {
    private static final int SEGMENT = 4096;
    /** Space for the sync mark. */
    private static final int MARK_BYTES = 16;

    /** The last acknowledged sequence number of each key. */
    private final Map<String, Long> acknowledged = new HashMap<>();

    private final CrashingStorage storage = new CrashingStorage();

    /** Writes an entry, and returns whether it was acknowledged. */
    private boolean write(StepwiseLog log, String key, Kind kind, int bytes) {
        var outcome = new Outcome();
        long sequence = acknowledged.getOrDefault(key, 0L) + 1;
        log.append(key, sequence, kind, new byte[bytes], outcome);
        log.flush();
        if (outcome.safe) {
            acknowledged.put(key, sequence);
        } else {
            assertThat(outcome.failure)
                    .isInstanceOf(JournalFullException.class)
                    .hasMessageContaining("Free some disk space");
        }
        return outcome.safe;
    }

    private void checkNothingIsLost(CrashingStorage found) throws IOException {
        try (var log = new StepwiseLog(found, SEGMENT)) {
            acknowledged.forEach((key, sequence) ->
                    assertThat(log.read(key).sequence()).as(key).isEqualTo(sequence));
        }
    }

    @Test
    void writesAreRejectedUntilSpaceIsFreedAndNothingIsLost() throws IOException {
        storage.capacity(4 * SEGMENT + MARK_BYTES);
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            int count = 0;
            while (write(log, "/" + count, Kind.SNAPSHOT, 500)) {
                count++;
            }
            assertThat(count).isBetween(3 * 7, 4 * 7);
            assertThat(write(log, "/again", Kind.SNAPSHOT, 500)).isFalse();
            checkNothingIsLost(storage.afterKill());

            storage.capacity(5 * SEGMENT + MARK_BYTES);
            assertThat(write(log, "/again", Kind.SNAPSHOT, 500)).isTrue();
        }
        checkNothingIsLost(storage.afterKill());
    }

    /** Btrfs and ZFS are such file systems. */
    @Test
    void aFullCopyOnWriteDiskDoesNotFailTheJournal() throws IOException {
        storage.copyOnWrite();
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            assertThat(write(log, "/a", Kind.CHANGE, 300)).isTrue();
            for (int round = 0; round < 20; round++) {
                storage.capacity(0);
                // The rejected batch starts with the same bytes as the next one, but is longer.
                var refused = List.of(new Outcome(), new Outcome());
                long sequence = acknowledged.get("/a") + 1;
                log.append("/a", sequence, Kind.CHANGE, new byte[300], refused.getFirst());
                log.append("/a", sequence + 1, Kind.CHANGE, new byte[300], refused.getLast());
                log.flush();
                assertThat(refused.getFirst().failure).isInstanceOf(JournalFullException.class);
                assertThat(refused.getLast().failure).isNotNull();
                checkNothingIsLost(storage.afterKill());

                storage.capacity(Long.MAX_VALUE);
                assertThat(write(log, "/a", Kind.CHANGE, 300)).isTrue();
                checkNothingIsLost(storage.afterKill());
            }
        }
        checkNothingIsLost(storage.afterKill());
    }

    @Test
    void otherErrorsWhileAllocatingASegmentAreNotReportedAsAFullDisk() throws IOException {
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            assertThat(write(log, "/a", Kind.CHANGE, 300)).isTrue();
            storage.fail("write");
            var outcome = new Outcome();
            log.append("/b", 1, Kind.CHANGE, new byte[3800], outcome);
            log.flush();
            assertThat(outcome.failure)
                    .isNotInstanceOf(JournalFullException.class)
                    .hasMessageContaining("repair the disk");
        }
    }

    @Test
    void twoSegmentsSufficeForASmallLiveSet() throws IOException {
        storage.capacity(2 * SEGMENT + MARK_BYTES);
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            for (int i = 0; i < 1000; i++) {
                assertThat(write(log, "/" + i % 4, Kind.SNAPSHOT, 200))
                        .as("entry %d", i)
                        .isTrue();
            }
        }
        checkNothingIsLost(storage.afterKill());
    }

    @Test
    void compactionMakesProgressOnAFullDisk() throws IOException {
        // Fill the disk with live entries until no spare fits, and then supersede them.
        storage.capacity(6 * SEGMENT + MARK_BYTES);
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            for (int i = 0; i < 5 * 7 - 2; i++) {
                assertThat(write(log, "/" + i, Kind.SNAPSHOT, 500)).isTrue();
            }
            log.idle();
            storage.capacity(0);
            int refused = 0;
            for (int i = 0; i < 20; i++) {
                refused += write(log, "/" + i, Kind.SNAPSHOT, 500) ? 0 : 1;
            }
            assertThat(refused).as("without any room").isPositive();

            storage.capacity(6 * SEGMENT + MARK_BYTES);
            for (int i = 0; i < 1000; i++) {
                assertThat(write(log, "/" + i % 20, Kind.SNAPSHOT, 10))
                        .as("entry %d", i)
                        .isTrue();
            }
        }
        checkNothingIsLost(storage.afterKill());
    }

    @Test
    void writesSucceedOnAFullDiskWhileAThirdIsReclaimable() throws IOException {
        Seeds.forEach(Depth.scaled(200), seed -> {
            var test = new FullDiskTest();
            test.fillAtRandom(new SplittableRandom(seed), "seed " + seed);
        });
    }

    @Test
    void spaceIsReservedForAnOldestSegmentThatIsEntirelyLive() throws IOException {
        // The first segment is all live and the others half, which triggers compaction only on a full disk.
        storage.capacity(11 * SEGMENT + MARK_BYTES);
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            for (int i = 0; i < 7 + 30; i++) {
                assertThat(write(log, "/" + i, Kind.SNAPSHOT, 500)).isTrue();
                assertThat(i < 7 || write(log, "/hot", Kind.SNAPSHOT, 500)).isTrue();
            }
            int refused = 0;
            for (int i = 0; i < 200; i++) {
                refused += write(log, "/hot", Kind.SNAPSHOT, 500) ? 0 : 1;
            }
            assertThat(refused).isLessThan(20);
        }
        checkNothingIsLost(storage.afterKill());
    }

    @Test
    void recordsFromLargerOldSegmentsFitIntoNewSegments() throws IOException {
        try (var log = new StepwiseLog(storage, 3 * SEGMENT)) {
            assertThat(write(log, "/large", Kind.SNAPSHOT, 2 * SEGMENT)).isTrue();
        }
        for (int free = 0; free < 6 * SEGMENT; free += 500) {
            storage.capacity(3 * SEGMENT + MARK_BYTES + free);
            try (var log = new StepwiseLog(storage, SEGMENT)) {
                for (int i = 0; i < 50; i++) {
                    write(log, "/hot", Kind.SNAPSHOT, 500);
                }
            }
            checkNothingIsLost(storage.afterKill());
        }
    }

    @Test
    void thePiecesOfARejectedLargeEntryAreNotLive() throws IOException {
        boolean stopped = true;
        for (int step = 1; stopped; step++) {
            var disk = new CrashingStorage().stopAt(step);
            disk.capacity(4 * SEGMENT + MARK_BYTES);
            var kept = new Outcome();
            stopped = isStoppedAfterALongEntry(disk, kept);
            var killed = disk.afterKill();
            try (var log = new StepwiseLog(killed, SEGMENT)) {
                long there = log.read("/long").sequence();
                assertThat(there).as("step " + step).isBetween(kept.safe ? 1L : 0, 1L);
                var next = new Outcome();
                log.append("/long", there + 1, Kind.SNAPSHOT, new byte[4 * SEGMENT], next);
                log.flush();
                assertThat(next.safe).as("step " + step).isTrue();
            }
            try (var log = new StepwiseLog(killed, SEGMENT)) {
                assertThat(log.read("/long").entries())
                        .as("step " + step)
                        .singleElement()
                        .satisfies(each -> assertThat(each.payload()).hasSize(4 * SEGMENT));
            }
        }
    }

    /** Has a large entry rejected after some pieces are written, and then lets compaction delete their segments. */
    private static boolean isStoppedAfterALongEntry(CrashingStorage disk, Outcome kept) throws IOException {
        try (var log = new StepwiseLog(disk, SEGMENT)) {
            log.append("/long", 1, Kind.CHANGE, new byte[10], kept);
            log.flush();
            var refused = new Outcome();
            log.append("/long", 2, Kind.SNAPSHOT, new byte[4 * SEGMENT], refused);
            log.flush();
            assertThat(refused.safe).isFalse();
            log.idle();
            return disk.hasStopped();
        } catch (IOException | JournalException e) {
            assertThat(disk.hasStopped()).as("stopped, not " + e).isTrue();
            return true;
        }
    }

    /** Writes after compaction has had time to run. */
    private boolean writeLater(StepwiseLog log, String key, int bytes) {
        log.idle();
        return write(log, key, Kind.SNAPSHOT, bytes);
    }

    /** Writes entries of various sizes to a disk whose capacity occasionally grows. */
    private void fillAtRandom(SplittableRandom random, String what) throws IOException {
        long capacity = random.nextLong(2, 12) * SEGMENT + random.nextInt(SEGMENT) + MARK_BYTES;
        storage.capacity(capacity);
        int keys = random.nextInt(1, 60);
        int longest = random.nextInt(10, random.nextInt(3) == 0 ? 3 * SEGMENT : 600);
        var sizes = new HashMap<String, Integer>();
        for (int round = 0; round < 3; round++) {
            try (var log = new StepwiseLog(storage, SEGMENT)) {
                for (int i = 0; i < 300; i++) {
                    var key = "/" + random.nextInt(keys);
                    int bytes = random.nextInt(longest);
                    if (write(log, key, Kind.SNAPSHOT, bytes) || writeLater(log, key, bytes)) {
                        sizes.put(key, bytes + 40);
                    } else {
                        long needed =
                                sizes.values().stream().mapToLong(each -> each).sum();
                        assertThat(needed * 3 / 2 + 3 * SEGMENT + 2 * bytes)
                                .as(what)
                                .isGreaterThan(capacity);
                    }
                    if (random.nextInt(20) == 0) {
                        log.idle();
                    }
                }
            }
            checkNothingIsLost(storage.afterKill());
        }
        storage.capacity(Long.MAX_VALUE);
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            assertThat(write(log, "/at-last", Kind.SNAPSHOT, longest)).as(what).isTrue();
        }
    }

    @Test
    void aRealFullFileSystemIsRecognized(@TempDir Path directory) throws Exception {
        boolean mounted = run("mount", "-t", "tmpfs", "-o", "size=1m", "casty-test", directory.toString()) == 0;
        assumeTrue(mounted, "only root can mount a small disk");
        try {
            fillAndMakeRoom(directory);
        } finally {
            run("umount", directory.toString());
        }
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    private static void fillAndMakeRoom(Path directory) throws IOException {
        var other = directory.resolve("of-somebody-else");
        Files.write(other, new byte[300_000]);
        var journal = FileJournal.at(directory.resolve("journal")).segmentBytes(64 << 10);
        int count = 0;
        try (var open = journal.open()) {
            while (isWritten(open, "/" + count)) {
                count++;
            }
            assertThat(count).isGreaterThan(500);
            assertThat(isWritten(open, "/" + count)).isFalse();
            Files.delete(other);
            assertThat(isWritten(open, "/" + count)).isTrue();
        }
        try (var open = journal.open()) {
            assertThat(open.keys()).hasSize(count + 1);
        }
    }

    private static boolean isWritten(OpenJournal journal, String key) {
        var done = new CompletableFuture<Void>();
        journal.append(key, 1, Kind.CHANGE, new byte[1000], new Receipt() {
            @Override
            public void safe() {
                done.complete(null);
            }

            @Override
            public void failed(JournalException cause) {
                done.completeExceptionally(cause);
            }
        });
        try {
            done.join();
            return true;
        } catch (CompletionException e) {
            assertThat(e).hasCauseInstanceOf(JournalFullException.class);
            return false;
        }
    }
}
