package dev.casty.cluster.messaging;

import dev.casty.AskException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.shard.Shard;
import dev.casty.runtime.actor.host.HostedActor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the clustered actors that this node hosts, by name. Sharded and unsharded actors have one
 * implementation each. Called on the event loop.
 */
public interface HostedActors {
    /** Returns the actor with this name, activating it if it belongs here, or null. */
    @Nullable
    HostedActor hosted(String name);

    /** Returns the forwarder for messages to an actor that is not here, or null if they can't be forwarded. */
    @Nullable
    Forwarder forwarder(String name);

    /** Returns the actors of a shard that may not have handled all messages that have reached this node for them. */
    default List<String> withPendingMessages(Shard shard) {
        return List.of();
    }

    /** Tells the sender of a forwarded message to locate the actor again, unless it is being reactivated here. */
    void notHere(PeerLink from, String name);

    /** Returns the failure for a message that can't be forwarded, and tells its sender to locate the actor again. */
    AskException absenceFailure(PeerLink from, String name);
}
