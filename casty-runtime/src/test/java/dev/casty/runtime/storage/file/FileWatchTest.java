package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.casty.depth.CapturedLog;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Another program changes the files of a journal. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it doesn't let programs replace open files")
class FileWatchTest {
    @TempDir
    Path parent;

    private final CapturedLog logged = new CapturedLog(Level.WARN, FileLog.class.getPackageName());
    private Path directory;
    private FileLog log;
    private int keys;

    @BeforeEach
    void open() {
        directory = parent.resolve("journal");
        log = open(directory);
        append(1);
    }

    @AfterEach
    void close() {
        log.close();
        logged.close();
    }

    private static FileLog open(Path path) {
        return FileLog.open(new DiskStorage(path), FileJournal.MIN_SEGMENT_BYTES);
    }

    /** Appends to a new key, so that compaction finds nothing to remove. */
    private void append(int bytes) {
        var done = new CompletableFuture<Boolean>();
        log.append("/" + keys++, 1, Kind.SNAPSHOT, new byte[bytes], new Receipt() {
            @Override
            public void safe() {
                done.complete(true);
            }

            @Override
            public void failed(JournalException cause) {
                done.completeExceptionally(cause);
            }
        });
        done.join();
    }

    private void assertStops(String reason) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(log.obstacle()).hasValueSatisfying(each -> {
                    assertThat(each.toString()).contains(reason);
                    assertThat(each.lasting()).isTrue();
                }));
        assertThatThrownBy(() -> append(1)).hasMessageContaining(reason);
        assertThat(logged.messages()).anyMatch(each -> each.contains(reason));
    }

    @Test
    void aJournalWhoseDirectoryIsGoneStops() throws IOException {
        Files.move(directory, parent.resolve("trash"));

        // A check that is already past the directory names the segment instead.
        assertStops("was removed or renamed while the journal was open");
    }

    @Test
    void aJournalDoesNotWriteIntoADirectoryThatHasReplacedItsOwn() throws IOException {
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(directory.resolve(SpareSegment.NAME)));
        Files.move(directory, parent.resolve("trash"));
        Files.createDirectory(directory);

        assertStops("while the journal was open");
        log.close();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aJournalWhoseActiveSegmentIsReplacedByACopyStops() throws IOException {
        var segment = directory.resolve(Segment.name(1));
        Files.move(Files.copy(segment, parent.resolve("copy")), segment, StandardCopyOption.ATOMIC_MOVE);

        assertStops(Segment.name(1) + " was replaced");
    }

    @Test
    void aJournalThatHasLostAnEarlierSegmentStops() throws IOException {
        append(2 * FileJournal.MIN_SEGMENT_BYTES);
        Files.delete(directory.resolve(Segment.name(1)));

        assertStops(Segment.name(1) + " was removed");
    }

    @Test
    void aJournalThatAnotherProcessHasWrittenStops() throws IOException {
        try (var mark = new SyncMark(new DiskStorage(directory))) {
            mark.write(1, 999);
        }

        assertStops("another process has written");
    }

    @Test
    void aSymbolicLinkToTheDirectoryMayDisappear() throws IOException {
        var link = Files.createSymbolicLink(parent.resolve("current"), Files.createDirectory(parent.resolve("real")));
        var storage = new DiskStorage(link);
        try (var lock = storage.lock("lock");
                var file = storage.open("a")) {
            Files.delete(link);

            assertThat(lock).isNotNull();
            storage.renewLock();
            file.verifyPresent("a");
        }
    }

    @Test
    void aMissingLastSegmentIsReportedEvenWithoutTheSyncMark() throws IOException {
        append(2 * FileJournal.MIN_SEGMENT_BYTES);
        log.close();
        Files.delete(directory.resolve(SyncMark.NAME));
        open(directory).close();
        assertThat(logged.messages()).isEmpty();

        var last = new DiskStorage(directory)
                .list().stream().filter(Segment::isSegment).toList().getLast();
        Files.delete(directory.resolve(last));
        Files.delete(directory.resolve(SyncMark.NAME));
        open(directory).close();

        assertThat(logged.messages()).singleElement().asString().contains(last, "with the newest changes");
    }
}
