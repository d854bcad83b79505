package dev.casty.cluster.routing;

import dev.casty.runtime.host.HostedActor;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Preserves message order for actors that have started on this node while older messages are still being forwarded to
 * them, for example from the mailbox of a passivated cell. Messages from other nodes queue behind those. Runs on the
 * loop.
 */
public final class Handovers {
    private final Map<HostedActor, NamedTarget> behindOthers = new HashMap<>();

    /** Called when an actor has started. */
    public void began(HostedActor cell, NamedTarget target) {
        target.began(cell);
        if (target.hasOlderMail(cell)) {
            behindOthers.put(cell, target);
        }
    }

    /** Returns the target through which new messages must queue, or null if the actor can receive them directly. */
    @Nullable
    public NamedTarget olderMail(HostedActor cell) {
        var target = behindOthers.isEmpty() ? null : behindOthers.get(cell);
        if (target != null && !target.hasOlderMail(cell)) {
            behindOthers.remove(cell);
            return null;
        }
        return target;
    }

    public void stopped(HostedActor cell) {
        behindOthers.remove(cell);
    }
}
