package dev.casty.cluster.directory;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * Tracks which members have handed their directory entries over to this node. Until that is complete, the node must not
 * conclude that an actor doesn't exist, or it could create a duplicate. Confined to the event loop.
 */
final class HandoffTracker {
    /** If all home nodes of a name may have failed within this time, its new home may not have the entry yet. */
    private static final long LOSS_NANOS = 3_000_000_000L;

    private final MembershipView view;
    private final Loop loop;
    private final Set<Peer> received = new HashSet<>();
    /** The times of the most recent member failures, as many as a name has home nodes. */
    private final Deque<Long> losses = new ArrayDeque<>();

    private boolean complete;

    HandoffTracker(MembershipView view, Loop loop) {
        this.view = view;
        this.loop = loop;
    }

    /** Records a member's completed handoff. Returns false on a repeat, which means it had declared this node dead. */
    boolean receive(Peer from) {
        return received.add(from);
    }

    /** Called when a peer is declared dead. */
    void failed(Peer peer) {
        if (received.remove(peer)) {
            losses.add(loop.nanoTime());
            if (losses.size() > HomeNodes.COUNT) {
                losses.remove();
            }
        }
    }

    /** Returns whether this node has all the entries that it is responsible for. */
    boolean isComplete() {
        var others = view.others();
        if (others.isEmpty()) {
            return true;
        }
        if (!complete) {
            // One member may be missing, because each of its entries is also on another home node.
            long receivedCount = others.stream().filter(received::contains).count();
            complete = receivedCount >= Math.max(1, others.size() - 1);
        }
        return complete && (losses.size() < HomeNodes.COUNT || loop.nanoTime() - losses.getFirst() > LOSS_NANOS);
    }
}
