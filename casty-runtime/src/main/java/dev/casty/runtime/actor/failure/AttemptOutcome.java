package dev.casty.runtime.actor.failure;

import dev.casty.AskException;
import dev.casty.runtime.actor.delivery.QueueTicket;
import dev.casty.runtime.actor.host.AskFailure;
import org.jspecify.annotations.Nullable;

/** The outcome of one attempt of a delivery, as its sender sees it. */
public sealed interface AttemptOutcome {

    /** Returns why the message was not handled, or null if it was. */
    default @Nullable Throwable cause() {
        return null;
    }

    default boolean isRejected(Reason expected) {
        return this instanceof Rejected rejected && rejected.reason() == expected;
    }

    /** The receiver has handled the message, and has committed its change if it is durable. */
    record Handled(@Nullable Object reply) implements AttemptOutcome {
        public static final Handled ACKNOWLEDGED = new Handled(null);
    }

    /**
     * The handler has failed, or the message has not reached it.
     *
     * @param isPermanent whether the receiver has declared the failure not worth retrying
     */
    record Failed(Throwable cause, boolean isPermanent) implements AttemptOutcome {}

    /**
     * The receiver's runtime has declined the attempt, for a reason on which the sender acts. {@link OutcomeCodec} creates these.
     *
     * @param cause the form in which the rejection is logged, and sent to another node
     * @param ticket null unless the delivery is parked
     */
    record Rejected(
            Reason reason, AskException cause, @Nullable QueueTicket ticket) implements AttemptOutcome, AskFailure {
        @Override
        public AskException toException() {
            return cause;
        }
    }

    /** The reasons for a rejection. */
    enum Reason {
        /** The delivery waits for a permit of its handler's limit. */
        WAITING,
        /** The receiver doesn't exist, as opposed to one that is stopping. */
        MISSING,
        /** The sender is about to dead-letter the delivery, and the receiver will reject every attempt that is still in transit. */
        GIVEN_UP,
        /** The receiver takes no further call until its callers have released some replies. */
        UNRELEASED_REPLIES,
        /** The receiver's node runs a version of the application that lacks the message. */
        UNKNOWN_MESSAGE
    }
}
