package dev.casty.cluster.routing;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.wire.Primitives;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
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

    private record Following(NamedTarget target, Watcher watcher) {}

    /** A local watcher of a remote actor. */
    private record OutgoingWatch(Peer peer, Watchable onWatch, Watcher watcher) {}

    // ---- local watchers

    void watch(PeerLink link, ActorAddress address, Watchable watched, Watcher watcher) {
        if (!tryWatch(link, address, watched, watcher)) {
            watcher.watchedStopped(watched);
        }
    }

    /** Returns false if the node has been declared dead, and the watcher has not been notified of that. */
    boolean tryWatch(PeerLink link, ActorAddress address, Watchable watched, Watcher watcher) {
        var watch = new OutgoingWatch(link.peer(), watched, watcher);
        long number = lastNumber.incrementAndGet();
        numbers.put(watch, number);
        byNumber.put(number, watch);
        return send(ItemKind.WATCH, link, number, address) || !remove(number, watch);
    }

    void unwatch(PeerLink link, ActorAddress address, Watchable watched, Watcher watcher) {
        var number = numbers.remove(new OutgoingWatch(link.peer(), watched, watcher));
        if (number != null) {
            byNumber.remove(number);
            send(ItemKind.UNWATCH, link, number, address);
        }
    }

    private boolean send(int kind, PeerLink link, long number, ActorAddress address) {
        return link.send(out -> {
            Primitives.writeVarint(out.writeByte(kind), number);
            address.write(out);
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
            watch.watcher().watchedStopped(watch.onWatch());
        }
    }

    /** Notifies the watchers of all actors on a process that has been declared dead. */
    public void failed(Peer peer) {
        for (var each : new ArrayList<>(byNumber.entrySet())) {
            var watch = each.getValue();
            if (watch.peer().equals(peer) && remove(each.getKey(), watch)) {
                watch.watcher().watchedMoved(watch.onWatch());
            }
        }
        followedForPeers.keySet().stream()
                .filter(each -> each.link().peer().equals(peer))
                .sorted(Comparator.comparingLong(RemoteWatcher::number))
                .forEach(this::unfollowFor);
    }

    // ---- watches that follow their actor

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

    /**
     * Registers a remote watcher of a local actor.
     *
     * @param actor the actor, or null if it is not running
     * @param target the actor's target if it is sharded and has not stopped, otherwise null
     */
    public void onWatch(PeerLink from, long number, @Nullable Watchable actor, @Nullable NamedTarget target) {
        var watcher = new RemoteWatcher(from, number);
        if (target != null && target.outlivesNode()) {
            followedForPeers.put(watcher, target);
            var watch = follow(target, watcher);
            if (actor instanceof HostedActor cell) {
                watch.executeLocally(cell);
            } else {
                target.forward(watch);
            }
        } else if (actor != null) {
            actor.addWatcher(watcher);
        } else {
            watcher.notifyStopped();
        }
    }

    public void onUnwatch(PeerLink from, long number, @Nullable Watchable actor) {
        var watcher = new RemoteWatcher(from, number);
        unfollowFor(watcher);
        if (actor != null) {
            actor.removeWatcher(watcher);
        }
    }

    /** A watcher on another node. */
    private record RemoteWatcher(PeerLink link, long number) implements Watcher {
        @Override
        public void watchedStopped(Watchable watched) {
            notifyStopped();
        }

        void notifyStopped() {
            link.send(out -> Primitives.writeVarint(out.writeByte(ItemKind.STOPPED), number));
        }
    }
}
