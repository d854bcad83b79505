package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.runtime.storage.file.segment.Segment;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests when compaction runs, and that it stops when it would reclaim nothing. */
class CompactionTest {
    private static final int SEGMENT = 4096;

    @Test
    void compactionStopsWhenEachSegmentAlmostFitsTwoEntries() throws IOException {
        for (int bytes = 1900; bytes < 2050; bytes += 5) {
            var storage = new CrashingStorage().stopAt(20_000);
            try (var log = new StepwiseLog(storage, SEGMENT)) {
                for (int i = 100; i < 500; i++) {
                    log.append("/" + i, 1, Kind.SNAPSHOT, new byte[bytes], new Outcome());
                    log.flush();
                }
                log.idle();
                assertThat(storage.hasStopped())
                        .as("still at work, with entries of %d bytes", bytes)
                        .isFalse();
            }
        }
    }

    @Test
    void aSegmentWithoutLiveRecordsIsDeletedUnread() throws IOException {
        var disk = new CrashingStorage();
        try (var log = new StepwiseLog(disk, SEGMENT)) {
            int reads = disk.reads();
            for (int i = 1; i <= 200; i++) {
                log.append("/a", i, Kind.SNAPSHOT, new byte[500], new Outcome());
                log.flush();
            }
            assertThat(disk.list().stream().filter(Segment::isSegment)).hasSizeLessThan(5);
            assertThat(disk.reads()).isEqualTo(reads);
        }
    }
}
