package dev.casty.cluster.routing;

import dev.casty.runtime.actor.host.HostedActor;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Preserves message order for actors that have started on this node while older messages are still being forwarded to
 * them, for example from the mailbox of a passivated cell. Messages from other nodes queue behind those. Runs on the
 * loop.
 */
public final class HandoverOrdering {
    private final Map<HostedActor, NamedTarget> pending = new HashMap<>();

    /** Called when an actor has started. */
    public void started(HostedActor cell, NamedTarget target) {
        target.started(cell);
        if (target.route().hasOlderMessages(cell)) {
            pending.put(cell, target);
        }
    }

    /** Returns the target through which new messages must queue, or null if the actor can receive them directly. */
    @Nullable
    public NamedTarget queueFor(HostedActor cell) {
        var target = pending.isEmpty() ? null : pending.get(cell);
        if (target != null && !target.route().hasOlderMessages(cell)) {
            pending.remove(cell);
            return null;
        }
        return target;
    }

    public void stopped(HostedActor cell) {
        if (!pending.isEmpty()) { // avoids computing an identity hash
            pending.remove(cell);
        }
    }
}
