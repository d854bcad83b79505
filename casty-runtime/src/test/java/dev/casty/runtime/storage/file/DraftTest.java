package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Draft;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests changes that grow while they wait to be written. */
class DraftTest {
    @TempDir
    Path directory;

    private FileLog log;

    @BeforeEach
    void open() {
        log = FileLog.open(new DiskStorage(directory), FileJournal.MIN_SEGMENT_BYTES);
    }

    @AfterEach
    void close() {
        log.close();
    }

    private static final class Growing implements Draft {
        private final CompletableFuture<String> outcome = new CompletableFuture<>();
        private volatile byte value = 1;

        @Override
        public byte[] finish() {
            return new byte[] {value};
        }

        @Override
        public int maxBytes() {
            return 1;
        }

        @Override
        public void safe() {
            outcome.complete("safe");
        }

        @Override
        public void failed(JournalException cause) {
            outcome.complete(String.valueOf(cause.getMessage()));
        }
    }

    /** Blocks the journal thread until it is released. */
    private static final class Brake implements Receipt {
        private final CompletableFuture<Void> blocked = new CompletableFuture<>();
        private final CompletableFuture<Void> released = new CompletableFuture<>();

        @Override
        public void safe() {
            blocked.complete(null);
            released.join();
        }

        @Override
        public void failed(JournalException cause) {
            blocked.completeExceptionally(cause);
        }
    }

    @Test
    void aDraftIsWrittenWithTheChangesAddedWhileItWaited() {
        var brake = new Brake();
        log.append("/before", 1, Kind.CHANGE, new byte[1], brake);
        brake.blocked.join();
        var change = new Growing();
        log.append("/a", 1, change);

        change.value = 2;
        brake.released.complete(null);

        assertThat(change.outcome.join()).isEqualTo("safe");
        assertThat(log.read("/a").entries())
                .singleElement()
                .satisfies(entry -> assertThat(entry.payload()).containsExactly(2));
    }

    @Test
    void aClosedJournalRejectsADraft() {
        log.close();
        var change = new Growing();

        log.append("/a", 1, change);

        assertThat(change.outcome.join()).isEqualTo("the journal is closed");
    }
}
