package dev.casty.cluster.sharding;

import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Learns in which scopes the cluster stores each {@linkplain ScopedKind kind of name}, so that creating an actor needs no
 * messages while its kind has only one scope.
 *
 * <ul>
 *   <li>Two nodes exchange their summaries whenever they meet, which covers joins, restarts and healed partitions. Until
 *       a node has the summary of every member, it rules nothing out.
 *   <li>A node announces a further kind or scope to all members when it first stores it, or is about to create such an
 *       actor. Each response reports the scopes that the member knows for that kind.
 *   <li>A node relies on its knowledge of a kind only once a majority has responded to its own announcement. Of two nodes
 *       that start to use different scopes, at least one therefore learns of the other. It then asks all nodes by name,
 *       and that query follows its announcement.
 *   <li>A node that has been paused may have announcements waiting that their senders no longer wait for, so it repeats
 *       its own before it relies on its knowledge again.
 * </ul>
 *
 * <p>Confined to the event loop unless stated otherwise.
 */
public final class ScopeExchange {
    /** How long the first actor of a kind waits for all members, before a majority is enough. */
    private static final long GRACE_NANOS = 250_000_000;

    private static final long PAUSE_CHECK_NANOS = 500_000_000;

    /** Shorter than the time after which other nodes stop waiting for this one. */
    private static final long PAUSE_NANOS = ScopeConflictCheck.TIMEOUT_NANOS - PAUSE_CHECK_NANOS;

    private final ShardContext context;

    /** The kinds and scopes that this node stores, or has been asked to create. */
    private final ScopeSummary own = new ScopeSummary();

    /** Also those that its peers have announced. Passing on more would keep an abandoned scope known forever. */
    private final ScopeSummary firstHand = new ScopeSummary();

    /** Also those that its peers have heard of from others. */
    private final ScopeSummary known = new ScopeSummary();

    private final Set<Peer> withoutSummary = new HashSet<>();
    private final Map<ScopedKind, Announcement> announcements = new HashMap<>();
    /** The announcements that local spawns wait for. Accessed by any thread. */
    private final Map<ScopedKind, CompletableFuture<Boolean>> localAnnouncements = new ConcurrentHashMap<>();

    private boolean isCheckingForPauses;
    private long lastPauseCheck;

    /** The progress of one announcement to all members. */
    private static final class Announcement {
        final int members;
        /** Completes when all members have responded. */
        final CompletableFuture<Boolean> acknowledged = new CompletableFuture<>();
        /** Also completes when the grace period has ended. */
        final CompletableFuture<Boolean> settled = acknowledged.copy();

        int missing;

        Announcement(int peers) {
            members = peers + 1;
            missing = peers;
        }

        void onResponse() {
            if (--missing == 0) {
                acknowledged.complete(true);
            }
        }

        boolean hasMajority() {
            return 2 * missing < members;
        }
    }

    @SuppressWarnings("this-escape") // no request arrives before the node starts
    ScopeExchange(ShardContext context) {
        this.context = context;
        context.links().requests().serve(RequestKind.SCOPES, this::onRequest);
    }

    // ---- this node's states: any thread

    /** Records a state that this node's journal had at startup. Call it before the node meets a peer. */
    void recover(String path) {
        var used = ScopedKind.of(path);
        if (used != null && !own.contains(used)) {
            addOwn(used);
        }
    }

    /** Records that this node stores the state of an actor, or is about to. */
    public void onStoring(String path) {
        var used = ScopedKind.of(path);
        if (used != null && !own.contains(used)) {
            context.loop().dispatch(() -> {
                if (!own.contains(used)) {
                    announce(used);
                }
            });
        }
    }

    /**
     * Blocks until the other nodes know of a durable node-local actor, if they may be creating actors of its kind without
     * asking. That happens once for each kind, because such an actor starts without a check of its own.
     */
    public void beforeLocalSpawn(String path) {
        var used = ScopedKind.of(path);
        if (used == null || !known.hasOtherScope(used)) {
            return;
        }
        var done = own.contains(used)
                ? localAnnouncements.get(used)
                : localAnnouncements.computeIfAbsent(used, this::announceLocal);
        if (done != null && !done.isDone()) {
            BlockingWait.await(context, done, ScopeConflictCheck.TIMEOUT_NANOS);
        }
    }

    private CompletableFuture<Boolean> announceLocal(ScopedKind used) {
        var done = new CompletableFuture<Boolean>();
        context.loop().execute(() -> {
            var _ = announce(used).acknowledged.thenAccept(done::complete);
            context.loop().schedule(ScopeConflictCheck.TIMEOUT_NANOS, () -> {
                localAnnouncements.remove(used);
                done.complete(false);
            });
        });
        return done;
    }

    private void addOwn(ScopedKind used) {
        own.add(used.kind(), used.scope());
        firstHand.add(used.kind(), used.scope());
        known.add(used.kind(), used.scope());
    }

    // ---- creating actors

    /** Reports whether no member stores this actor's kind of name in another scope. False means that one may. */
    void isOnlyScope(String path, Consumer<Boolean> result) {
        var used = ScopedKind.of(path);
        if (used == null || (own.contains(used) && !own.hasRoomFor(used.kind()))) {
            result.accept(false);
            return;
        }
        checkForPause();
        var announcement = announcements.get(used);
        var awaited = announcement == null ? announce(used) : announcement;
        if (!isUncontested(used)) {
            result.accept(false);
        } else if (awaited.settled.isDone()) {
            result.accept(awaited.hasMajority());
        } else {
            var _ = awaited.settled.thenRun(
                    () -> context.loop().execute(() -> result.accept(awaited.hasMajority() && isUncontested(used))));
        }
    }

    private boolean isUncontested(ScopedKind used) {
        return withoutSummary.isEmpty() && !known.hasOtherScope(used);
    }

    /** A peer whose request fails counts as a response: it is no member, or has yet to exchange summaries. */
    private Announcement announce(ScopedKind used) {
        addOwn(used);
        var peers = context.view().others();
        var announcement = new Announcement(peers.size());
        var added = new ScopeSummary();
        if (own.hasRoomFor(used.kind())) {
            added.add(used.kind(), used.scope());
            announcements.put(used, announcement);
            startCheckingForPauses();
        } else {
            added.addAll(own); // The scope now counts for all kinds, and won't be announced again.
        }
        for (var each : peers) {
            send(each, false, added, known::addAll, announcement::onResponse);
        }
        if (peers.isEmpty()) {
            announcement.acknowledged.complete(true);
        } else {
            context.loop().schedule(GRACE_NANOS, () -> announcement.settled.complete(false));
        }
        return announcement;
    }

    private void startCheckingForPauses() {
        if (!isCheckingForPauses) {
            isCheckingForPauses = true;
            lastPauseCheck = context.loop().nanoTime();
            schedulePauseCheck();
        }
    }

    private void schedulePauseCheck() {
        context.loop().schedule(PAUSE_CHECK_NANOS, () -> {
            checkForPause();
            schedulePauseCheck();
        });
    }

    private void checkForPause() {
        long now = context.loop().nanoTime();
        if (now - lastPauseCheck > PAUSE_NANOS) {
            announcements.clear();
        }
        lastPauseCheck = now;
    }

    // ---- peers

    /** Handles a peer that has joined or recovered, and may have missed announcements. */
    public void onPeerUp(Peer peer) {
        withoutSummary.add(peer);
        exchangeWith(peer);
    }

    /** Exchanges summaries with a peer, once it has introduced itself. */
    public void exchangeWith(Peer peer) {
        if (withoutSummary.contains(peer) && context.links().introductions().isIntroduced(peer)) {
            send(peer, true, own, summary -> onSummary(peer, summary), () -> {});
        }
    }

    public void onPeerDown(Peer peer) {
        withoutSummary.remove(peer);
    }

    private void onSummary(Peer from, ScopeSummary summary) {
        addFirstHand(summary);
        withoutSummary.remove(from);
    }

    private void addFirstHand(ScopeSummary summary) {
        firstHand.addAll(summary);
        known.addAll(summary);
    }

    private void send(
            Peer to, boolean isComplete, ScopeSummary sent, Consumer<ScopeSummary> onResponse, Runnable onEnd) {
        var _ = context.links()
                .requests()
                .send(to, RequestKind.SCOPES, out -> sent.write(out.writeBoolean(isComplete)), ScopeSummary::read)
                .whenComplete((response, failure) -> context.loop().dispatch(() -> {
                    if (failure == null) {
                        onResponse.accept(response);
                    }
                    onEnd.run();
                }));
    }

    private CompletionStage<Consumer<ByteBuf>> onRequest(Peer from, ByteBuf request) {
        boolean isComplete = Primitives.readByte(request) != 0;
        var received = ScopeSummary.read(request);
        if (isComplete) {
            onSummary(from, received);
            return CompletableFuture.completedFuture(own::write);
        }
        addFirstHand(received);
        return CompletableFuture.completedFuture(firstHand.restrictedTo(received)::write);
    }
}
