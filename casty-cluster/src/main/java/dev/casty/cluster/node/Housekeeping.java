package dev.casty.cluster.node;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.membership.SwimSettings;
import java.util.HashSet;
import java.util.Set;

/** Periodically drops the state of peers that will not return, and of actors that stopped long ago. Runs on the loop. */
final class Housekeeping {
    private static final int PERIODS_BETWEEN_RUNS = 5;

    /** The most periods until all members know of a registration, by when each has compared several times. */
    private static final int PERIODS_TO_SPREAD = 50;

    private final NodeComponents wiring;
    private final SwimSettings swim;

    /** The peers whose link was removed, but which may still return. */
    private final Set<Peer> released = new HashSet<>();

    Housekeeping(NodeComponents wiring, SwimSettings swim) {
        this.wiring = wiring;
        this.swim = swim;
    }

    void schedule() {
        wiring.loop.schedule(PERIODS_BETWEEN_RUNS * swim.periodNanos(), this::run);
    }

    private void run() {
        wiring.directory.registrar().expire(PERIODS_TO_SPREAD * swim.periodNanos(), swim.forgetNanos());
        wiring.targets.expungeCollected();
        wiring.links.sweep(wiring.view, link -> {
            if (link.isReachable()) {
                wiring.peers.onPeerDown(link.peer());
            }
            released.add(link.peer());
        });
        released.removeIf(this::isResolved);
        schedule();
    }

    /**
     * Returns whether a peer without a link is a member again or will never return; in the latter case its announcement
     * is dropped. It must be kept until then, because a peer that doesn't know it was declared dead won't announce
     * itself again. Another process at the same address proves nothing, since that may be the older one whose death has
     * not been detected yet.
     */
    private boolean isResolved(Peer peer) {
        if (wiring.view.isLive(peer)) {
            return true;
        }
        if (wiring.view.remembers(peer)) {
            return false;
        }
        wiring.sharding.network().forget(peer);
        return true;
    }
}
