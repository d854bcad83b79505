package dev.casty.cluster.routing;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.wire.Primitives;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Implements death watch across nodes. When a process is declared dead, all of its actors count as stopped.
 * Thread-safe.
 */
public final class RemoteWatches {
    private final AtomicLong lastNumber = new AtomicLong();
    private final Map<OutgoingWatch, Long> numbers = new ConcurrentHashMap<>();
    private final Map<Long, OutgoingWatch> byNumber = new ConcurrentHashMap<>();

    /** A local watcher of a remote actor. */
    private record OutgoingWatch(Peer peer, Watchable onWatch, Watcher watcher) {}

    // ---- local watchers

    void watch(PeerLink link, ActorAddress address, Watchable watched, Watcher watcher) {
        var watch = new OutgoingWatch(link.peer(), watched, watcher);
        long number = lastNumber.incrementAndGet();
        numbers.put(watch, number);
        byNumber.put(number, watch);
        if (!send(ItemKind.WATCH, link, number, address)) {
            complete(number, watch);
        }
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

    private void complete(long number, OutgoingWatch watch) {
        if (byNumber.remove(number, watch)) {
            numbers.remove(watch, number);
            watch.watcher().watchedStopped(watch.onWatch());
        }
    }

    /** Handles a node's notice that a watched actor has stopped. */
    public void stopped(PeerLink from, long number) {
        var watch = byNumber.get(number);
        if (watch != null && watch.peer().equals(from.peer())) {
            complete(number, watch);
        }
    }

    /** Notifies the watchers of all actors on a process that has been declared dead. */
    public void failed(Peer peer) {
        new ArrayList<>(byNumber.entrySet())
                .stream()
                        .filter(each -> each.getValue().peer().equals(peer))
                        .forEach(each -> complete(each.getKey(), each.getValue()));
    }

    // ---- remote watchers

    /**
     * Registers a remote watcher of a local actor.
     *
     * @param actor the actor, or null if it is not running
     * @param passivated the actor's target if it is passivated, otherwise null
     */
    public void onWatch(PeerLink from, long number, @Nullable Watchable actor, @Nullable NamedTarget passivated) {
        var watcher = new RemoteWatcher(from, number);
        if (actor != null) {
            actor.addWatcher(watcher);
        } else if (passivated != null) {
            passivated.deliver(new ActorCommand.WatchLocal(passivated, watcher));
        } else {
            watcher.notifyStopped();
        }
    }

    public void onUnwatch(PeerLink from, long number, @Nullable Watchable actor) {
        if (actor != null) {
            actor.removeWatcher(new RemoteWatcher(from, number));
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
