package dev.casty.cluster.routing;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.wire.Primitives;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Implements death watch across nodes. When a process is declared dead, its actors count as stopped, except those
 * that a {@link FollowingWatch} finds on another node. Thread-safe.
 */
public final class RemoteWatches {
    private final AtomicLong lastNumber = new AtomicLong();
    private final Map<OutgoingWatch, Long> numbers = new ConcurrentHashMap<>();
    private final Map<Long, OutgoingWatch> byNumber = new ConcurrentHashMap<>();

    private final Map<Following, FollowingWatch> following = new ConcurrentHashMap<>();
    /** The watches that follow an actor on behalf of other nodes. */
    private final Map<RemoteWatcher, NamedTarget> followedForPeers = new ConcurrentHashMap<>();
    /** The watches of other nodes that have arrived, but may still wait for a spawn. */
    private final Set<RemoteWatcher> expected = ConcurrentHashMap.newKeySet();

    /** The peers that have announced that they are leaving. */
    private final Set<Peer> leaving = ConcurrentHashMap.newKeySet();
    /** The numbers of the watches that leaving peers relay, and that have been replaced by direct ones. */
    private final Set<Long> replaced = ConcurrentHashMap.newKeySet();

    private final TakeoverStops takeoverStops = new TakeoverStops();
    private final RouteOrder order;

    public RemoteWatches(RouteOrder order) {
        this.order = order;
    }

    private record Following(NamedTarget target, Watcher watcher) {}

    /** A local watcher of a remote actor. */
    private record OutgoingWatch(Peer peer, Watchable onWatch, Watcher watcher) {}

    // ---- local watchers

    void watch(PeerLink link, ActorAddress address, Watchable watched, Watcher watcher) {
        if (!tryWatch(ItemKind.WATCH, link, address, watched, watcher)) {
            watcher.watchedStopped(watched);
        }
    }

    /** Returns false if the node has been declared dead, and the watcher has not been notified of that. */
    boolean tryWatch(int kind, PeerLink link, ActorAddress address, Watchable watched, Watcher watcher) {
        var watch = new OutgoingWatch(link.peer(), watched, watcher);
        long number = lastNumber.incrementAndGet();
        numbers.put(watch, number);
        byNumber.put(number, watch);
        return send(kind, link, number, address, order.nameOf(watcher)) || !remove(number, watch);
    }

    void unwatch(PeerLink link, ActorAddress address, Watchable watched, Watcher watcher) {
        var number = numbers.remove(new OutgoingWatch(link.peer(), watched, watcher));
        if (number != null) {
            byNumber.remove(number);
            send(ItemKind.UNWATCH, link, number, address, "");
        }
    }

    private boolean send(int kind, PeerLink link, long number, ActorAddress address, String watcher) {
        return link.send(out -> {
            Primitives.writeVarint(out.writeByte(kind), number);
            address.write(out);
            if (!watcher.isEmpty()) {
                Primitives.writeString(out, watcher);
            }
        });
    }

    private boolean remove(long number, OutgoingWatch watch) {
        numbers.remove(watch, number);
        return byNumber.remove(number, watch);
    }

    /** Handles a node's notice that a watched actor has stopped. */
    public void stopped(PeerLink from, long number) {
        var watch = byNumber.get(number);
        if (watch != null && watch.peer().equals(from.peer()) && remove(number, watch)) {
            replaced.remove(number);
            watch.watcher().watchedStopped(watch.onWatch());
        }
    }

    /** Replaces the watches that a leaving peer relays. The routes to that peer must have been invalidated. */
    public void onPeerLeaving(PeerLink from) {
        leaving.add(from.peer());
        order.flush(from);
        for (var each : watchesAt(from.peer())) {
            long number = each.getKey();
            var watch = each.getValue();
            if (watch.watcher() instanceof FollowingWatch follower
                    && watch.onWatch() instanceof NamedTarget target
                    && numbers.remove(watch, number)) {
                follower.replaceRelay(() -> target.context.loop().execute(() -> release(from, number, target)));
            }
        }
    }

    /** Lets a relay end. Its number stays valid, because the notice of an earlier stop may still be in transit. */
    private void release(PeerLink relay, long number, NamedTarget target) {
        if (byNumber.containsKey(number)) {
            replaced.add(number);
            send(ItemKind.UNWATCH, relay, number, target.address(), "");
        }
    }

    private List<Map.Entry<Long, OutgoingWatch>> watchesAt(Peer peer) {
        return byNumber.entrySet().stream()
                .filter(each -> each.getValue().peer().equals(peer))
                .toList();
    }

    /** Notifies the watchers of all actors on a process that has left or has been declared dead. */
    public void failed(Peer peer) {
        boolean wasLeaving = leaving.remove(peer);
        expected.removeIf(each -> each.link.peer().equals(peer));
        for (var each : watchesAt(peer)) {
            var watch = each.getValue();
            if (remove(each.getKey(), watch) && !replaced.remove(each.getKey())) {
                if (wasLeaving) {
                    watch.watcher().watchedStopped(watch.onWatch()); // Following it now could hide a stop.
                } else {
                    watch.watcher().watchedMoved(watch.onWatch());
                }
            }
        }
        followedForPeers.keySet().stream()
                .filter(each -> each.link.peer().equals(peer))
                .sorted(Comparator.comparingLong(each -> each.number))
                .forEach(this::unfollowFor);
    }

    // ---- watches that follow their actor

    public TakeoverStops takeoverStops() {
        return takeoverStops;
    }

    /** Registers a watch in place of the watcher's previous one. The caller must send it to the actor. */
    FollowingWatch follow(NamedTarget target, Watcher watcher) {
        var watch = new FollowingWatch(target, watcher);
        var previous = following.put(new Following(target, watcher), watch);
        if (previous != null) {
            previous.cancel();
        }
        return watch;
    }

    void unfollow(NamedTarget target, Watcher watcher) {
        var watch = following.remove(new Following(target, watcher));
        if (watch != null) {
            watch.cancel();
        }
    }

    void ended(NamedTarget target, Watcher watcher, FollowingWatch watch) {
        following.remove(new Following(target, watcher), watch);
        if (watcher instanceof RemoteWatcher remote) {
            followedForPeers.remove(remote);
        }
    }

    private void unfollowFor(RemoteWatcher watcher) {
        var target = followedForPeers.remove(watcher);
        if (target != null) {
            unfollow(target, watcher);
        }
    }

    // ---- remote watchers

    /** Notes that {@link #onWatch} will follow, so that an unwatch in the meantime cancels it. */
    public void expect(PeerLink from, long number) {
        expected.add(new RemoteWatcher(from, number, ""));
    }

    /**
     * Registers a remote watcher of a local actor.
     *
     * @param name the watcher's cluster-wide name, or an empty string
     * @param actor the actor, or null if it is not running
     * @param target the actor's target if it is sharded and has not stopped, otherwise null
     * @param hasMoved whether the watch was in place at the actor's previous owner
     */
    public void onWatch(
            PeerLink from,
            long number,
            String name,
            @Nullable Watchable actor,
            @Nullable NamedTarget target,
            boolean hasMoved) {
        var watcher = new RemoteWatcher(from, number, name);
        if (!expected.remove(watcher)) {
            return;
        } else if (target != null && target.outlivesNode()) {
            followedForPeers.put(watcher, target);
            var watch = follow(target, watcher);
            if (hasMoved) {
                watch.markMoved();
            }
            if (actor instanceof HostedActor cell) {
                watch.executeLocally(cell);
            } else {
                target.forward(watch);
            }
        } else if (actor != null) {
            actor.addWatcher(watcher);
        } else {
            watcher.notifyInOrder();
        }
    }

    public void onUnwatch(PeerLink from, long number, @Nullable Watchable actor) {
        var watcher = new RemoteWatcher(from, number, "");
        if (expected.remove(watcher)) {
            watcher.notifyStopped(); // A node that releases a relay still needs the notice of an earlier stop.
        }
        var target = followedForPeers.get(watcher);
        var watch = target == null ? null : following.get(new Following(target, watcher));
        if (watch != null) {
            watch.flush(() -> unfollowFor(watcher));
        }
        if (actor != null) {
            actor.removeWatcher(watcher);
        }
    }

    /** Returns whether a watcher on another node still depends on this node to follow its actor. */
    public boolean hasRelays() {
        return !followedForPeers.isEmpty();
    }

    /** Reports a stop to the watchers that still depend on this node, which might otherwise miss one. */
    public void abandonRelays() {
        followedForPeers.keySet().stream()
                .sorted(Comparator.comparingLong(each -> each.number))
                .forEach(each -> {
                    unfollowFor(each);
                    each.notifyStopped();
                });
    }

    /** A watcher on another node, which its link and its number identify. */
    final class RemoteWatcher implements Watcher {

        private final PeerLink link;
        private final long number;
        final String name;

        private RemoteWatcher(PeerLink link, long number, String name) {
            this.link = link;
            this.number = number;
            this.name = name;
        }

        boolean isOrderedBy(RouteOrder other) {
            return order == other;
        }

        @Override
        public void watchedStopped(Watchable watched) {
            notifyInOrder();
        }

        private void notifyInOrder() {
            order.notifyInOrder(name, link, this::notifyStopped);
            if (leaving.contains(link.peer())) {
                order.flush(link);
            }
        }

        private void notifyStopped() {
            link.send(out -> Primitives.writeVarint(out.writeByte(ItemKind.STOPPED), number));
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof RemoteWatcher that && link == that.link && number == that.number;
        }

        @Override
        public int hashCode() {
            return 31 * link.peer().hashCode() + Long.hashCode(number);
        }
    }
}
