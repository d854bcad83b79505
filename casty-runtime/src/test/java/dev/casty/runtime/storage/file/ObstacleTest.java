package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.Obstacle;
import dev.casty.journal.OpenJournal;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a journal reports what blocks its writes, and detects automatically when the problem ends. */
class ObstacleTest {
    private static final int SEGMENT = 4096;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final CrashingStorage storage = new CrashingStorage();

    private static Outcome write(OpenJournal journal, long sequence) {
        var outcome = new Outcome();
        journal.append("/a", sequence, Kind.SNAPSHOT, new byte[300], outcome);
        journal.read("/a"); // the append's receipt completes before this read
        return outcome;
    }

    private static Obstacle awaitObstacle(OpenJournal journal) {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .until(journal::obstacle, each -> each.isPresent())
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFullDiskIsReportedUntilSpaceIsFreedEvenWithoutWrites(boolean copyOnWrite) {
        if (copyOnWrite) {
            storage.copyOnWrite();
        }
        try (var journal = FileLog.open(storage, SEGMENT)) {
            assertThat(write(journal, 1).safe).isTrue();
            Awaitility.await().atMost(TIMEOUT).until(() -> journal.obstacle().isEmpty());

            storage.capacity(0);
            for (int sequence = 2; write(journal, sequence).safe; sequence++) {}
            var obstacle = awaitObstacle(journal);
            assertThat(obstacle.text()).contains("no space", "Free some disk space");
            assertThat(obstacle.lasting()).isFalse();
            assertThat(awaitObstacle(journal).since()).as("asked again").isEqualTo(obstacle.since());

            storage.capacity(Long.MAX_VALUE);
            Awaitility.await().atMost(TIMEOUT).until(() -> journal.obstacle().isEmpty());
        }
    }

    @Test
    void aFailedWriteIsReportedUntilTheJournalIsReopened() {
        try (var journal = FileLog.open(storage, SEGMENT)) {
            storage.fail("force");
            assertThat(write(journal, 1).failure).isNotNull();
            storage.fail(null);
            var obstacle = awaitObstacle(journal);
            assertThat(obstacle.text()).contains("repair the disk");
            assertThat(obstacle.lasting()).isTrue();
        }
    }

    @Test
    void aBackupGivesWayToCompactionWhenTheDiskIsFull() {
        try (var journal = FileLog.open(storage, SEGMENT)) {
            write(journal, 1);
            var cut = journal.cut(0);
            cut.segments().join();
            storage.capacity(8 * SEGMENT);

            Awaitility.await()
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        long next = journal.read("/a").sequence() + 1;
                        return write(journal, next).safe && next > 200;
                    });

            assertThat(cut.read(1, 0, 100))
                    .failsWithin(TIMEOUT)
                    .withThrowableThat()
                    .withMessageContaining("became full");
        }
    }
}
