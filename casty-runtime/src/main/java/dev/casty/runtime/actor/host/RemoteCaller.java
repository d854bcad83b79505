package dev.casty.runtime.actor.host;

import dev.casty.AskException;
import org.jspecify.annotations.Nullable;

/** The caller of an ask that came from another node, to which the outcome must be sent. */
public interface RemoteCaller {
    /** Returns the time left until the caller's timeout. Thread-safe. */
    long nanosLeft();

    /** Queues a task behind the messages to the caller that are still on this node. Returns false if there are none. */
    boolean delay(Runnable task);

    /** Runs a task asynchronously on a thread that may run user code and block on backpressure. Thread-safe. */
    void execute(Runnable task);

    /** Sends the reply; null is an acknowledgement. Call it only on a thread that may run user code and block. */
    void sendReply(PendingAsk ask, @Nullable Object reply);

    /** Sends the failure of an ask. Same threading rule as {@link #sendReply}. */
    void sendFailure(AskException failure);

    /**
     * Reports that a delivery was not handled. Same threading rule as {@link #sendReply}.
     *
     * @param failure a {@link ClassifiedFailure} if the sender needs its classification
     */
    void sendDeliveryFailure(AskFailure failure);
}
