package dev.casty.runtime.durable;

import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.Stored;
import dev.casty.runtime.actor.host.StateLostException;
import dev.casty.runtime.durable.layout.AmbiguousStateException;
import java.util.concurrent.CompletableFuture;

/** An asynchronous read of an actor's journal entries, which may start long before its result is needed. */
final class StateRead {
    private final JournalAppender appender;
    private final CompletableFuture<Stored> stored;

    /** Starts the read. */
    StateRead(JournalAppender appender) {
        this.appender = appender;
        stored = appender.journal.readAsync(appender.key);
    }

    /** Runs a callback when the read succeeds or fails, on any thread and possibly immediately. */
    void whenDone(Runnable callback) {
        var _ = stored.whenComplete((_, failure) -> callback.run());
    }

    Stored await() {
        if (!stored.isDone()) {
            appender.await(stored);
        }
        if (!stored.isCompletedExceptionally()) {
            return stored.join();
        }
        throw readFailure(stored.exceptionNow());
    }

    private JournalException readFailure(Throwable failure) {
        if (failure instanceof StateLostException || failure instanceof AmbiguousStateException) {
            return (JournalException) failure;
        }
        var message = "the state of " + appender.key + " can't be read: " + failure.getMessage();
        return failure instanceof JournalUnavailableException
                ? new JournalUnavailableException(message, failure)
                : new JournalException(message, failure);
    }
}
