package dev.casty.runtime.actor.host;

import dev.casty.ActorFailedException;

/** Creates and recognizes the failure of an attempt whose delivery the sender has given up. */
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
