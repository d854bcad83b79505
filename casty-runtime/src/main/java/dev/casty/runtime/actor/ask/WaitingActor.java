package dev.casty.runtime.actor.ask;

import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.MessageWait;
import dev.casty.runtime.actor.host.WaitEdge;
import org.jspecify.annotations.Nullable;

/** A local actor that publishes its waits for deadlock detection. Call the methods on the actor's thread. */
public interface WaitingActor extends ActorEndpoint {
    /** Makes a wait the {@link #currentWait}. Returns the previous one, which must be passed to {@link #endWait}. */
    @Nullable
    WaitEdge beginWait(MessageWait wait);

    void endWait(@Nullable WaitEdge previous);
}
