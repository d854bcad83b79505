package dev.casty.cluster.sharding;

import dev.casty.cluster.hosting.RouteHolders;
import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.routing.BoundDeletions;
import dev.casty.cluster.routing.StopNotice;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.runtime.actor.host.HostedActor;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Announces the stop of a clustered actor to the nodes that have cached its route, and handles their announcements.
 *
 * <p>A node skips the spawn of an actor that it has spawned before, and sends messages without a lookup. It must
 * therefore get the notice before the application can learn of the stop, which may happen through any other node. So
 * the stopping actor waits for the acknowledgments before it releases its reply or notifies its watchers. A peer that
 * does not respond is waited for once, and then not until it responds. Confined to the event loop unless stated otherwise.
 */
public final class StopAnnouncer {
    private static final long TIMEOUT_NANOS = 1_000_000_000;
    private static final CompletableFuture<Boolean> DONE = CompletableFuture.completedFuture(true);

    private final ShardContext context;
    private final RouteHolders holders;
    private final BoundDeletions bound;

    /** The peers that have let a notice time out. */
    private final Set<Peer> unresponsive = new HashSet<>();

    /** The latest unacknowledged announcement of each actor. */
    private final Map<String, CompletableFuture<?>> pending = new HashMap<>();

    @SuppressWarnings("this-escape") // no request arrives before the node starts
    public StopAnnouncer(ShardContext context, RouteHolders holders, BoundDeletions bound) {
        this.context = context;
        this.holders = holders;
        this.bound = bound;
        context.links().requests().serve(RequestKind.STOP_NOTICE, this::onNotice);
    }

    // ---- any thread

    /** Starts to announce that a clustered actor is stopping. The result completes when the nodes that care know. */
    public CompletableFuture<?> announce(HostedActor cell) {
        boolean isSharded = ShardedName.isKey(cell.path());
        boolean isKeyed = cell.isKeyed();
        boolean isDeletion =
                cell.actorType().durable() && cell.isOnOwnThread() && (cell.leavesTombstone() || !cell.leavesState());
        var name = ActorPaths.nameOf(cell);
        // The directory announces the other stops of actors without a shard.
        if (isSharded ? isKeyed && !(isDeletion && holders.hasKeyedSpawns()) : !isDeletion || cell.isStopped()) {
            return DONE;
        }
        boolean keepsEntry = cell.leavesTombstone();
        var done = new CompletableFuture<Boolean>();
        // On the loop, so that the notice follows every response that has reported the actor as running.
        context.loop().dispatch(() -> {
            var notices = isSharded ? noticesOfSharded(name, isKeyed, isDeletion) : noticesOfBound(name, keepsEntry);
            var _ = send(name, notices).whenComplete((_, failure) -> done.complete(true));
        });
        return done;
    }

    /** Blocks until an announcement has completed, if the caller is the stopping actor. */
    public void await(HostedActor cell, CompletableFuture<?> announcement) {
        if (!announcement.isDone() && cell.isOnOwnThread()) {
            BlockingWait.await(context, announcement, 2 * TIMEOUT_NANOS);
        }
    }

    // ---- on the loop

    private Map<Peer, StopNotice> noticesOfSharded(String name, boolean isKeyed, boolean isDeletion) {
        var recipients = holders.takeRecipients(name, isKeyed, isDeletion);
        var notices = new LinkedHashMap<Peer, StopNotice>();
        recipients.holders().forEach(each -> notices.put(each, new StopNotice(name, isDeletion, false, 0)));
        recipients.uninformed().forEach(each -> notices.put(each, new StopNotice(name, isDeletion, true, 0)));
        return notices;
    }

    /** Every node has the directory entry of a bound actor. */
    private Map<Peer, StopNotice> noticesOfBound(String name, boolean keepsEntry) {
        long version = keepsEntry ? 0 : bound.beginDeletion(name);
        var notices = new LinkedHashMap<Peer, StopNotice>();
        if (keepsEntry || version != 0) {
            context.view().others().forEach(each -> notices.put(each, new StopNotice(name, true, false, version)));
        }
        return notices;
    }

    /** The result also covers the actor's earlier announcements, whose recipients are not notified again. */
    private CompletableFuture<?> send(String name, Map<Peer, StopNotice> notices) {
        var awaited = new LinkedHashMap<Peer, CompletableFuture<Boolean>>();
        notices.forEach((peer, notice) -> {
            if (context.links().introductions().isIntroduced(peer)) {
                var acknowledgment = send(peer, notice);
                if (!unresponsive.contains(peer)) {
                    awaited.put(peer, acknowledgment);
                }
            }
        });
        var earlier = pending.getOrDefault(name, DONE);
        if (awaited.isEmpty()) {
            return earlier;
        }
        var parts = new ArrayList<CompletableFuture<?>>(awaited.values());
        parts.add(earlier);
        var all = CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new));
        var timeout = context.loop().schedule(TIMEOUT_NANOS, () -> giveUp(awaited));
        pending.put(name, all);
        var _ = all.whenComplete((_, failure) -> {
            timeout.cancel();
            pending.remove(name, all);
        });
        return all;
    }

    /** A request that fails counts as acknowledged, because a peer discards its routes when its session ends. */
    private CompletableFuture<Boolean> send(Peer to, StopNotice notice) {
        var acknowledgment = new CompletableFuture<Boolean>();
        var _ = context.links()
                .requests()
                .send(to, RequestKind.STOP_NOTICE, notice::write, in -> true)
                .whenComplete((_, failure) -> context.loop().dispatch(() -> {
                    unresponsive.remove(to);
                    acknowledgment.complete(true);
                }));
        return acknowledgment;
    }

    private void giveUp(Map<Peer, CompletableFuture<Boolean>> awaited) {
        awaited.forEach((peer, acknowledgment) -> {
            if (acknowledgment.complete(false)) {
                unresponsive.add(peer);
            }
        });
    }

    private CompletionStage<Consumer<ByteBuf>> onNotice(Peer from, ByteBuf request) {
        var notice = StopNotice.read(request);
        if (notice.registration() != 0) {
            bound.onDeletion(notice.name(), notice.registration());
        }
        context.targets().onStopNotice(from, notice);
        return CompletableFuture.completedFuture(out -> {});
    }
}
