package dev.casty.cluster.view;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.MembershipChange;
import dev.casty.cluster.membership.Peer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks the peers that were declared dead, but may only be paused or overloaded. A leaving node must not conclude from
 * their silence that no node needs it. A peer that refuses connections has really stopped, and doesn't count.
 *
 * <p>Updated on the event loop; readable from any thread.
 */
final class StalledPeers {
    /** A peer that has been silent for longer is assumed to have stopped. */
    private static final long MAX_STALL_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** How long a recovered peer still counts, because it may have to add itself to the roster again. */
    private static final long REJOIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LongSupplier nanoTime;
    private final Map<Peer, Long> deadlines = new ConcurrentHashMap<>();
    /** The members that have refused a connection, and are about to be declared dead. */
    private final Set<Peer> stopped = new HashSet<>();

    StalledPeers(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void onChange(MembershipChange change) {
        long now = nanoTime.getAsLong();
        var peer = change.peer();
        boolean hasStopped = stopped.remove(peer);
        deadlines.values().removeIf(deadline -> deadline - now <= 0);
        switch (change.kind()) {
            case FAILED -> {
                if (!hasStopped) {
                    deadlines.put(peer, now + MAX_STALL_NANOS);
                }
            }
            case RECOVERED -> deadlines.put(peer, now + REJOIN_NANOS);
            case JOINED, LEFT -> forget(peer.address());
        }
    }

    void onRefused(NodeAddress address, List<Peer> members) {
        forget(address);
        members.stream().filter(each -> each.address().equals(address)).forEach(stopped::add);
    }

    private void forget(NodeAddress address) {
        deadlines.keySet().removeIf(each -> each.address().equals(address));
    }

    boolean contains(Peer peer) {
        Long deadline = deadlines.get(peer);
        return deadline != null && deadline - nanoTime.getAsLong() > 0;
    }

    boolean isEmpty() {
        return deadlines.keySet().stream().noneMatch(this::contains);
    }

    List<Peer> all() {
        return deadlines.keySet().stream().filter(this::contains).toList();
    }
}
