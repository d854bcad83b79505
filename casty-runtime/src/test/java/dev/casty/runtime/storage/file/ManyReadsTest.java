package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the thousands of concurrent reads that a restart causes. */
class ManyReadsTest {
    private static final int READS = 10_000;

    @TempDir
    Path directory;

    /** Runs an action when an entry is durable. */
    private record Then(Runnable action) implements Receipt {
        @Override
        public void safe() {
            action.run();
        }

        @Override
        public void failed(JournalException cause) {
            throw new AssertionError(cause);
        }
    }

    @Test
    void appendsOvertakeQueuedReads() {
        var answered = new AtomicInteger();
        var before = new CompletableFuture<Integer>();
        var asked = new CompletableFuture<Void>();
        try (var log = FileLog.open(new DiskStorage(directory), FileJournal.MIN_SEGMENT_BYTES)) {
            // Block the journal thread until all reads are queued, so that it takes them together.
            log.append("/a", 1, Kind.SNAPSHOT, new byte[100], new Then(asked::join));
            var appended = log.readAsync("/a")
                    .thenRun(() -> log.append(
                            "/a", 2, Kind.SNAPSHOT, new byte[100], new Then(() -> before.complete(answered.get()))));
            var others = IntStream.range(0, READS)
                    .mapToObj(i -> log.readAsync("/" + i).thenRun(answered::incrementAndGet))
                    .toArray(CompletableFuture[]::new);
            asked.complete(null);

            assertThat(before.join()).isLessThan(READS / 10);
            CompletableFuture.allOf(others).join();
            assertThat(appended).isCompleted();
        }
    }

    @Test
    void allReadsCompleteBeforeTheJournalCloses() {
        var log = FileLog.open(new DiskStorage(directory), FileJournal.MIN_SEGMENT_BYTES);
        log.append("/0", 1, Kind.SNAPSHOT, new byte[100], new Outcome());

        var reads =
                IntStream.range(0, READS).mapToObj(i -> log.readAsync("/" + i)).toList();
        log.close();

        assertThat(reads).allSatisfy(each -> assertThat(each).isCompleted());
        assertThat(reads.getFirst().join().sequence()).isEqualTo(1);
    }
}
