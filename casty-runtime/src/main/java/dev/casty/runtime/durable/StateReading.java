package dev.casty.runtime.durable;

import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.host.StateLostException;
import java.util.concurrent.CompletableFuture;

/** An asynchronous read of an actor's journal entries, which may start long before its result is needed. */
final class StateReading {
    private final String key;
    private final CompletableFuture<Stored> stored;

    /** Starts the read. */
    StateReading(OpenJournal journal, String key) {
        this.key = key;
        stored = journal.readAsync(key);
    }

    /** Runs a callback when the read succeeds or fails, on any thread and possibly immediately. */
    void whenDone(Runnable then) {
        var unused = stored.whenComplete((any, failure) -> then.run());
    }

    Stored await(JournalAppender appends) {
        if (!stored.isDone()) {
            appends.await(stored);
        }
        if (!stored.isCompletedExceptionally()) {
            return stored.join();
        }
        throw unread(stored.exceptionNow());
    }

    private JournalException unread(Throwable failure) {
        if (failure instanceof StateLostException lost) {
            return lost;
        }
        var text = "the state of " + key + " can't be read: " + failure.getMessage();
        return failure instanceof JournalUnavailableException
                ? new JournalUnavailableException(text, failure)
                : new JournalException(text, failure);
    }
}
