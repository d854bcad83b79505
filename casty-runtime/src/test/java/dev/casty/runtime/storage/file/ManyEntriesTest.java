package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Appends small entries for many keys faster than the disk can write them. */
class ManyEntriesTest {
    private static final int ENTRIES = 100_000;
    /** About 20 MB of memory, even for empty entries. */
    private static final int MAX_QUEUED = 40_000;

    @TempDir
    Path directory;

    /** Blocks the journal thread until the latch is released. */
    private record Holding(CountDownLatch until) implements Receipt {
        @Override
        public void safe() {
            try {
                until.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void failed(JournalException cause) {
            throw new AssertionError(cause);
        }
    }

    @Test
    void appendsBlockBeforeTheyExhaustTheHeap() throws InterruptedException {
        var writes = new CountDownLatch(1);
        var appended = new AtomicInteger();
        try (var log = FileLog.open(new DiskStorage(directory), FileJournal.MAX_SEGMENT_BYTES)) {
            log.append("/first", 1, Kind.SNAPSHOT, new byte[1], new Holding(writes));
            var thread = Thread.ofPlatform().start(() -> {
                for (int i = 0; i < ENTRIES; i++) {
                    log.append("/" + i, 1, Kind.SNAPSHOT, new byte[1], new Holding(writes));
                    appended.incrementAndGet();
                }
            });
            while (thread.getState() != Thread.State.WAITING && thread.isAlive()) {
                Thread.sleep(1);
            }
            int waiting = appended.get();
            writes.countDown();
            thread.join();
            assertThat(waiting).isLessThan(MAX_QUEUED);
        }
    }
}
