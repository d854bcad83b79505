package dev.casty.runtime.storage.file;

import dev.casty.runtime.storage.journal.JournalCut;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A cut of a file journal. It pauses the journal by keeping its thread waiting, so appends and reads just queue up. */
final class FileCut implements JournalCut {
    private final FileLog log;
    private final LogWriter writer;
    private final CompletableFuture<LogWriter.Extent> extent = new CompletableFuture<>();
    private final AtomicBoolean isPausing = new AtomicBoolean(true);
    private final CountDownLatch resumed = new CountDownLatch(1);

    FileCut(FileLog log, LogWriter writer) {
        this.log = log;
        this.writer = writer;
    }

    /** Runs on the journal thread, and returns when the pause is over. */
    void pause(long maxNanos) {
        try {
            long deadline = System.nanoTime() + maxNanos;
            extent.complete(writer.pin(this));
            boolean _ = resumed.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            // Only closing the journal ends its thread.
        } catch (RuntimeException | Error e) {
            fail(e);
        } finally {
            isPausing.set(false);
        }
    }

    void fail(Throwable cause) {
        isPausing.set(false);
        extent.completeExceptionally(cause);
    }

    @Override
    public CompletableFuture<Segments> segments() {
        return extent.thenApply(pinned -> new Segments(pinned.first(), (int) (pinned.last() - pinned.first() + 1)));
    }

    @Override
    public boolean isPausing() {
        return isPausing.get();
    }

    @Override
    public boolean resume() {
        boolean wasPausing = isPausing.getAndSet(false);
        resumed.countDown();
        return wasPausing;
    }

    @Override
    public CompletableFuture<byte[]> read(long segment, int offset, int maxBytes) {
        return extent.thenCompose(
                pinned -> log.submitQuery(() -> writer.readPinned(pinned, segment, offset, maxBytes)));
    }

    @Override
    public void close() {
        resume();
        var _ = log.submitQuery(() -> writer.unpin(this));
    }
}
