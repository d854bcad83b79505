package dev.casty.runtime.readmodel.keys;

import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.timer.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Waits for the result of a read through the dispatcher, so that time passes in a simulation. Thread-safe. */
public record BlockingReads(Platform platform, Duration timeout) {

    /**
     * Blocks until the read has completed.
     *
     * @throws JournalException if it fails or times out, or if the thread is interrupted
     */
    public <T> T await(CompletableFuture<T> read) {
        if (!read.isDone()) {
            park(read);
        }
        try {
            return read.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof JournalException known
                    ? known
                    : new JournalException("the stored keys can't be read: " + e.getCause(), e.getCause());
        }
    }

    private void park(CompletableFuture<?> read) {
        var thread = Thread.currentThread();
        var _ = read.whenComplete((result, failure) -> platform.dispatcher().unpark(thread));
        long deadline = platform.clock().nanoTime() + Timers.nanos(timeout);
        while (!read.isDone()) {
            long remaining = deadline - platform.clock().nanoTime();
            if (thread.isInterrupted()) {
                throw new JournalException("interrupted while reading the stored keys");
            } else if (remaining <= 0) {
                throw new JournalUnavailableException(
                        "the stored keys could not be read within " + timeout.toMillis() + " ms; it is safe to retry",
                        null);
            }
            platform.dispatcher().park(remaining);
        }
    }
}
