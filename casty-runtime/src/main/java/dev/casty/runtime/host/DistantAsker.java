package dev.casty.runtime.host;

import dev.casty.AskException;
import org.jspecify.annotations.Nullable;

/** Somebody on another machine who has asked an actor of this one, and waits for the outcome. */
public interface DistantAsker {
    /** How long it still waits. Any thread. */
    long nanosLeft();

    /** Runs a task soon, on a thread that may run code of users and wait for room. Any thread. */
    void execute(Runnable task);

    /** There is a reply; null acknowledges. Where tasks may run that were given to {@link #execute}. */
    void answered(PendingAsk ask, @Nullable Object reply);

    /** There is none. In the same place. */
    void refused(AskException why);

    /**
     * Its delivery was not handled. In the same place.
     *
     * @param why a {@link LateFailure} or a {@link PermanentFailure} if the sender has to know that
     */
    void undelivered(Failure why);
}
