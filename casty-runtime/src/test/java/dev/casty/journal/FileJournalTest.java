package dev.casty.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.casty.depth.Depth;
import dev.casty.journal.Entry.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the file journal's own behavior, beyond the contract that the test kit's {@code JournalRule} checks. */
class FileJournalTest {
    @TempDir
    Path directory;

    private FileJournal journal() {
        return FileJournal.at(directory).segmentBytes(FileJournal.MIN_SEGMENT_BYTES);
    }

    /** Appends an entry, and returns a future that completes when it is durable. */
    private static CompletableFuture<Void> append(
            OpenJournal journal, String key, long sequence, Kind kind, String text) {
        var done = new CompletableFuture<Void>();
        journal.append(key, sequence, kind, text.getBytes(StandardCharsets.UTF_8), new Receipt() {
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

    private static List<String> texts(Stored stored) {
        return stored.entries().stream()
                .map(each -> each.kind() + " " + new String(each.payload(), StandardCharsets.UTF_8))
                .toList();
    }

    /** Only recently deleted keys keep their sequence numbers. An older one may restart at 1 or continue. */
    @Test
    void aKeyDeletedLongAgoMayContinueOrRestartItsSequence() {
        try (var open = journal().open()) {
            CompletableFuture<Void> last = null;
            for (int i = 0; i < 2_000; i++) {
                append(open, "/" + i, 1, Kind.CHANGE, "one");
                last = append(open, "/" + i, 2, Kind.DELETION, "");
            }
            last.join();
            assertThat(open.read("/0")).isEqualTo(new Stored(0, List.of()));
            append(open, "/0", 3, Kind.CHANGE, "three").join();
            append(open, "/0", 4, Kind.CHANGE, "four").join();
            append(open, "/1", 1, Kind.CHANGE, "one").join();
            assertThat(open.read("/0").sequence()).isEqualTo(4);
        }
        try (var open = journal().open()) {
            assertThat(texts(open.read("/0"))).containsExactly("CHANGE three", "CHANGE four");
            assertThat(texts(open.read("/1"))).containsExactly("CHANGE one");
        }
    }

    @Test
    void deletingTheLockFileDoesNotUnlockAnOpenJournal() throws IOException {
        try (var open = journal().open()) {
            Files.delete(directory.resolve("lock"));
            assertThatThrownBy(() -> journal().open()).hasMessageContaining("is locked");
            assertThat(open.keys()).isEmpty();
        }
        journal().open().close();
    }

    @Test
    void aDirectoryInUseIsReportedWithAFix() {
        try (var open = journal().open()) {
            assertThat(open.keys()).isEmpty();
            assertThatThrownBy(() -> journal().open())
                    .hasMessageEndingWith(
                            " is locked by another process, or by another actor system in this process. A journal can"
                                    + " have only one writer: stop the other system first, or give each its own"
                                    + " directory");
        }
    }

    @Test
    void theSegmentSizeMustBeBetween4KibAnd16Mib() {
        for (int bytes : new int[] {4095, (16 << 20) + 1}) {
            assertThatThrownBy(() -> FileJournal.at(directory).segmentBytes(bytes))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("segmentBytes must be between 4096 and 16777216, but was " + bytes);
        }
    }

    @Test
    void aCorruptJournalOpensAgainOnceItIsRepaired() throws IOException {
        try (var open = journal().open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
        }
        var segment = directory.resolve("0000000000000000001.segment");
        var bytes = Files.readAllBytes(segment);
        Files.write(segment, new byte[bytes.length]);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> journal().open())
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining(segment + " is damaged at offset 0");
        }

        Files.write(segment, bytes);
        Files.write(directory.resolve("lock"), new byte[] {1, 2, 3});
        try (var open = journal().open()) {
            assertThat(texts(open.read("/a"))).containsExactly("CHANGE one");
        }
    }

    @Test
    void aFileInPlaceOfTheDirectoryIsReported() throws IOException {
        var file = Files.writeString(directory.resolve("notes.txt"), "mine");

        assertThatThrownBy(() -> FileJournal.at(file).open())
                .isInstanceOf(JournalException.class)
                .hasMessageEndingWith("can't be opened: " + file
                        + " is a file, but a journal needs a directory of its own. Choose another path");
        assertThat(file).hasContent("mine");
    }

    @Test
    void aReadOnlyDirectoryIsReported() {
        assertThat(directory.toFile().setWritable(false)).isTrue();
        assumeFalse(Files.isWritable(directory), "root may write everywhere");

        assertThatThrownBy(() -> FileJournal.at(directory).open())
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("this process may not write " + directory.resolve("lock"));
    }

    @Test
    void aReadOnlyFileIsReported() throws IOException {
        var mark = Files.createFile(directory.resolve("safe.mark"));
        assertThat(mark.toFile().setWritable(false)).isTrue();
        assumeFalse(Files.isWritable(mark), "root may write everywhere");

        assertThatThrownBy(() -> FileJournal.at(directory).open())
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("this process may not write " + mark);
    }

    @Test
    void keysLongerThan32767BytesAreRejected() {
        var longest = "k".repeat(Short.MAX_VALUE);
        try (var open = FileJournal.at(directory).segmentBytes(64 << 10).open()) {
            append(open, longest, 1, Kind.CHANGE, "").join();
            assertThatThrownBy(() ->
                            append(open, longest + "k", 1, Kind.CHANGE, "x").join())
                    .hasMessageContaining("must have at most 32767 bytes, but has 32768")
                    .hasMessageEndingWith("shorter names");
        }
        try (var open = FileJournal.at(directory).open()) {
            assertThat(open.keys()).containsExactly(longest);
        }
    }

    /** A receipt that blocks the journal's thread. */
    private static final class BlockingReceipt implements Receipt {
        final CountDownLatch begun = new CountDownLatch(1);
        final CountDownLatch over = new CountDownLatch(1);

        @Override
        public void safe() {
            begun.countDown();
            try {
                over.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void failed(JournalException cause) {
            throw cause;
        }
    }

    @Test
    void appendBlocksWhileMoreThan16MibArePending() throws InterruptedException {
        var stuck = new BlockingReceipt();
        var appended = new AtomicInteger();
        try (var open = FileJournal.at(directory).open()) {
            open.append("/a", 1, Kind.CHANGE, new byte[0], stuck);
            stuck.begun.await();
            var text = "x".repeat(6 << 20);
            var appender = Thread.ofPlatform().start(() -> {
                for (int i = 1; i <= 5; i++) {
                    append(open, "/b", i, Kind.SNAPSHOT, text);
                    appended.incrementAndGet();
                }
            });
            try {
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> !appender.isAlive() || appender.getState() == Thread.State.WAITING);
                assertThat(appended).hasValue(3);
            } finally {
                stuck.over.countDown();
            }
            appender.join();
            assertThat(open.read("/b").sequence()).isEqualTo(5);
        }
    }

    @Test
    void supersededEntriesAreRemovedFromDisk() {
        int updates = Depth.scaled(100_000);
        var payload = "x".repeat(20);
        int segment = 64 << 10;
        var journal = FileJournal.at(directory).segmentBytes(segment);
        try (var open = journal.open()) {
            var last = CompletableFuture.<Void>completedFuture(null);
            for (int i = 0; i < updates; i++) {
                int sequence = i / 100 + 1;
                last = append(open, "/" + i % 100, sequence, sequence % 50 == 0 ? Kind.SNAPSHOT : Kind.CHANGE, payload);
            }
            last.join();
        }
        try (var open = journal.open()) {
            long live = 0;
            for (var key : open.keys()) {
                var stored = open.read(key);
                assertThat(stored.sequence()).isEqualTo(updates / 100);
                live += stored.entries().size() * (20 + 35L);
            }
            assertThat(sizeOfDirectory()).isLessThan(4 * live + 2L * segment);
        }
    }

    private long sizeOfDirectory() {
        long size = 0;
        for (var each : directory.toFile().listFiles()) {
            size += each.length();
        }
        return size;
    }
}
