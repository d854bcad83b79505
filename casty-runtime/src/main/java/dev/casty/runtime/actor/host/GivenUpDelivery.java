package dev.casty.runtime.actor.host;

import dev.casty.ActorFailedException;

/**
 * Creates and recognizes the exception with which a durable receiver rejects a message that its sender is about to
 * dead-letter. The receiver also rejects every attempt that is still in transit, so that the message can't take effect
 * after it has become a dead letter.
 */
public final class GivenUpDelivery {
    /** Only an exception's class and text are sent between nodes, so this prefix is part of the wire protocol. */
    private static final String PREFIX = "the sender has given up the delivery ";

    private GivenUpDelivery() {}

    public static ActorFailedException failure(String id) {
        return new ActorFailedException(PREFIX + id, new IllegalStateException("its last attempt has failed"));
    }

    public static boolean isReportedBy(Throwable failure) {
        return failure instanceof ActorFailedException
                && String.valueOf(failure.getMessage()).startsWith(PREFIX);
    }
}
