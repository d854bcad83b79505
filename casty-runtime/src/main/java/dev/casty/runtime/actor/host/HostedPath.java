package dev.casty.runtime.actor.host;

import dev.casty.spi.ActorType;
import dev.casty.spi.Target;
import org.jspecify.annotations.Nullable;

/**
 * A handle to a local actor that is resolved by path for each message, so it reaches whichever incarnation currently
 * has the path. All methods are thread-safe and non-blocking.
 */
public interface HostedPath extends Target, ActorEndpoint, Watchable {
    /** Returns the actor's path, such as {@code /cart}. */
    @Override
    String path();

    /** Returns the generated descriptor of the actor's class. */
    ActorType<?, ?> actorType();

    @Override
    default Class<?> actorClass() {
        return actorType().actorClass();
    }

    /** Whether the top-level actor of the path is running. If it isn't, no actor has the path. */
    boolean isTopLevelRunning();

    /**
     * Returns the actor at the path, after passing it any buffered messages. Returns null if there is no such actor, or
     * if its parent has not spawned it yet.
     */
    @Nullable
    HostedActor resolve();

    /** Stops the actor that currently has the path, if any. */
    void requestStop();
}
