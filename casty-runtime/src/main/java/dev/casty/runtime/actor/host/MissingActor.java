package dev.casty.runtime.actor.host;

import dev.casty.ActorStoppedException;

/** Creates and recognizes the failure of a message whose receiver doesn't exist, as opposed to one that is stopping. */
public final class MissingActor {
    /** Only an exception's class and text are sent between nodes, so this prefix is part of the wire protocol. */
    private static final String PREFIX = "there is no actor ";

    private MissingActor() {}

    /** Returns the failure. The description begins with the actor's path. */
    public static ActorStoppedException failure(String description) {
        return new ActorStoppedException(PREFIX + description, null);
    }

    public static boolean isReportedBy(Throwable failure) {
        return failure instanceof ActorStoppedException
                && String.valueOf(failure.getMessage()).startsWith(PREFIX);
    }
}
