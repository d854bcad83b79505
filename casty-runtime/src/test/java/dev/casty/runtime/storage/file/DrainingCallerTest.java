package dev.casty.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.file.disk.DiskStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests callers that drain the write queue while they wait for a receipt. */
@Slow
class DrainingCallerTest {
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

    /** Returns the thread that completes the receipt. */
    private CompletableFuture<Thread> append(String key, long sequence) {
        var safe = new CompletableFuture<Thread>();
        append(key, sequence, safe);
        return safe;
    }

    private void append(String key, long sequence, CompletableFuture<Thread> safe) {
        log.append(key, sequence, Kind.SNAPSHOT, new byte[100], new Receipt() {
            @Override
            public void safe() {
                safe.complete(Thread.currentThread());
            }

            @Override
            public void failed(JournalException cause) {
                safe.completeExceptionally(cause);
            }
        });
    }

    /** Appends on another thread, as an actor does, while this thread waits. */
    private Thread appendAndHelp(String key, long sequence) {
        var safe = new CompletableFuture<Thread>();
        Thread.startVirtualThread(() -> append(key, sequence, safe));
        log.help(safe::isDone);
        return safe.join();
    }

    @Test
    void aWaitingCallerWritesItsOwnEntry() {
        int own = 0;
        for (int i = 1; i <= 1_000; i++) {
            if (appendAndHelp("/a", i) == Thread.currentThread()) {
                own++;
            }
        }

        // The journal thread writes the rest, when it is compacting or this thread arrives too late.
        assertThat(own).isPositive();
        assertThat(log.read("/a").sequence()).isEqualTo(1_000);
    }

    @Test
    void underContentionOnlyTheJournalThreadWrites() {
        for (int i = 1; i <= 1_000; i++) {
            appendTwoAtOnce(i);

            assertThat(appendAndHelp("/a", i)).isNotEqualTo(Thread.currentThread());
        }
    }

    /** Appends from within a receipt, so that the journal thread takes both entries in one batch. */
    private void appendTwoAtOnce(long number) {
        var both = new CompletableFuture<Void>();
        append("/b", 2 * number - 1, new CompletableFuture<>() {
            @Override
            public boolean complete(Thread thread) {
                var first = append("/b", 2 * number);
                var _ = append("/c", number).thenCombine(first, (one, other) -> both.complete(null));
                return super.complete(thread);
            }
        });
        both.join();
    }

    @Test
    void aCallerDoesNotWriteToASlowDisk() {
        log.close();
        log = FileLog.open(new SlowStorage(new DiskStorage(directory)), FileJournal.MIN_SEGMENT_BYTES);
        append("/a", 1).join();

        for (int i = 2; i <= 50; i++) {
            assertThat(appendAndHelp("/a", i)).isNotEqualTo(Thread.currentThread());
            // A fast read must not make the disk look fast.
            assertThat(log.read("/a").sequence()).isEqualTo(i);
        }
    }

    @Test
    void anInterruptDoesNotCloseTheFile() {
        for (int i = 1; i <= 1_000; i++) {
            Thread.currentThread().interrupt();
            log.help(append("/a", i)::isDone);
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(append("/a", 1_001)).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aCallerWithAlmostNoStackLeftDoesNotWrite() throws InterruptedException {
        var wanted = new AtomicLong();
        var safe = new AtomicLong();
        var deep = new Thread(null, () -> helpDeeper(1, wanted, safe), "deep", 192 << 10);
        deep.setDaemon(true);
        deep.start();
        while (deep.isAlive()) {
            long next = wanted.get();
            if (next > safe.get()) {
                append("/a", next).join();
                safe.set(next);
            }
        }

        assertThat(append("/a", safe.get() + 1)).succeedsWithin(Duration.ofMinutes(1));
    }

    /** Requests an entry and drains the queue at every stack depth, until the stack overflows. */
    private void helpDeeper(long depth, AtomicLong wanted, AtomicLong safe) {
        try {
            wanted.set(depth);
            log.help(() -> safe.get() == depth);
            while (safe.get() < depth) {
                Thread.onSpinWait();
            }
            if (depth > 0) {
                helpDeeper(depth + 1, wanted, safe);
            }
        } catch (StackOverflowError _) {
            // Expected: this ends the recursion.
        }
    }

    @Test
    void manyThreadsAppendDrainAndReadConcurrently() throws Exception {
        int threads = 8;
        int entries = 500;
        try (var pool = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            var all = new ArrayList<Future<?>>();
            for (int t = 0; t < threads; t++) {
                var key = "/" + t;
                all.add(pool.submit(() -> {
                    for (int i = 1; i <= entries; i++) {
                        appendAndHelp(key, i);
                        assertThat(log.read(key).sequence()).isEqualTo(i);
                        assertThat(log.keys()).contains(key);
                    }
                }));
            }
            for (var each : all) {
                each.get();
            }
        }
        close();
        open();

        for (int t = 0; t < threads; t++) {
            assertThat(log.read("/" + t).sequence()).isEqualTo(entries);
        }
    }
}
