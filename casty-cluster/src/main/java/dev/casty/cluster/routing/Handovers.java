package dev.casty.cluster.routing;

import dev.casty.runtime.host.HostedActor;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Actors that have begun here while somebody still brings what was sent to them before: the one that left memory had mail, say, and hands it on just now. What
 * comes for them from other nodes meanwhile goes behind that.
 *
 * <p>On the loop.
 */
public final class Handovers {
    private final Map<HostedActor, NamedTarget> behindOthers = new HashMap<>();

    /** An actor has begun. */
    public void began(HostedActor cell, NamedTarget target) {
        target.began(cell);
        if (target.hasOlderMail(cell)) {
            behindOthers.put(cell, target);
        }
    }

    /** Who has older mail for an actor, and takes what comes now; null if the actor may have it at once. */
    @Nullable
    public NamedTarget olderMail(HostedActor cell) {
        var target = behindOthers.isEmpty() ? null : behindOthers.get(cell);
        if (target != null && !target.hasOlderMail(cell)) {
            behindOthers.remove(cell);
            return null;
        }
        return target;
    }

    /** An actor has stopped. */
    public void stopped(HostedActor cell) {
        behindOthers.remove(cell);
    }
}
