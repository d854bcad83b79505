package dev.casty.cluster.node;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.failure.AskFailures;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.routing.HandoverOrdering;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.routing.RefCodec;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.sharedjournal.SharedJournalView;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.PeerChannel;
import dev.casty.runtime.actor.host.ShardedStates;
import dev.casty.runtime.actor.host.SystemHost;
import dev.casty.runtime.actor.host.Watcher;
import dev.casty.runtime.dispatch.Completions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Handles the callbacks of the local actor system, such as journal lookups, stops and wake-ups, by passing them to the
 * directory or to the services of sharded actors. Thread-safe.
 */
record ClusterHost(
        NodeComponents wiring,
        RefCodec refsInOwnStates,
        RefCodec refsInShards,
        AskFailures failures,
        HandoverOrdering handovers)
        implements SystemHost {

    @Override
    public ActorSystem system() {
        return wiring.system;
    }

    @Override
    public boolean hasRole(String role) {
        return wiring.ownRoles.contains(role);
    }

    @Override
    public RefCodec addressesInState(String path) {
        return ShardedName.isKey(path) ? refsInShards : refsInOwnStates;
    }

    @Override
    public NamedTarget targetOf(HostedActor cell) {
        return wiring.targets.target(ActorPaths.nameOf(cell), cell.actorType());
    }

    @Override
    public @Nullable OpenJournal journal(String path, @Nullable OpenJournal own) {
        if (ShardedName.isKey(path)) {
            return wiring.sharding.actors().journal();
        }
        // In a shared journal, the state of a node-local actor could not be attributed to its node.
        if (wiring.mode.sharesJournal() || own == null) {
            return null;
        }
        wiring.onStoring(path);
        return own;
    }

    @Override
    public boolean isOwned(String path) {
        return ShardedName.isKey(path) && ShardedName.parse(path).isSingleton();
    }

    @Override
    public CompletableFuture<Stored> readForInspection(String path) {
        if (!ShardedName.isKey(path)) {
            return SystemHost.super.readForInspection(path); // a node-local actor, on a node with a shared journal
        }
        var found = new CompletableFuture<Stored>();
        wiring.loop.execute(() -> Completions.forward(wiring.sharding.peekState(path), found));
        return found;
    }

    /** A node-local actor is never remote, so its callers see the original exception. */
    @Override
    public AskException normalizeFailure(ActorEndpoint asked, AskException why) {
        return ActorPaths.isClusterPath(asked.path()) ? failures.toPortable(why) : why;
    }

    @Override
    public void ownershipLost(HostedActor cell) {
        wiring.loop.execute(() -> wiring.sharding.actors().lost(cell));
    }

    @Override
    public void mayWaitForOtherNode() {
        wiring.deadlocks.checkSoon();
    }

    @Override
    public void release(HostedActor cell) {
        cell.retire(targetOf(cell));
    }

    /** Spawns on other nodes must reach the owner again, from the moment that the actor's reply is released. */
    @Override
    public void stopping(HostedActor cell) {
        if (!wiring.isClosing() && ActorPaths.isClustered(cell)) {
            wiring.stops.await(cell, wiring.stops.announce(cell));
        }
    }

    @Override
    public void stopped(HostedActor cell) {
        if (wiring.isClosing() || !ActorPaths.isClustered(cell)) {
            return;
        }
        boolean isSharded = ShardedName.isKey(cell.path());
        if (wiring.isLeaving() && !isSharded) {
            return;
        }
        // Supervision stops an actor without a request, and a stop from another thread has not waited.
        var announcement = cell.hasPassivated() || cell.hasMoved() ? null : wiring.stops.announce(cell);
        boolean leavesState = !isSharded && cell.leavesState();
        wiring.loop.execute(() -> {
            handovers.stopped(cell);
            if (isSharded) {
                wiring.sharding.actors().onStopped(cell);
            } else {
                wiring.directory.registrar().stopped(cell, leavesState);
            }
        });
        if (announcement != null) {
            wiring.stops.await(cell, announcement); // before the watchers are notified
        }
    }

    /** The journal keys of actors without a shard contain their names; all other keys belong to sharded actors. */
    @Override
    public void wake(String key) {
        var names = ActorPaths.namesOfPath(key);
        if (names.isEmpty()) {
            if (ShardedName.isKey(key) && ShardedName.parse(key).isChild()) {
                adopted().ifPresent(actors -> actors.spawnAncestor(key));
            }
            wiring.sharding.waker().wake(key);
        } else {
            wiring.loop.execute(() -> wiring.directory.lookup().wake(names.getFirst(), names.subList(1, names.size())));
        }
    }

    @Override
    public void spawnStored(String path, byte[] storedSpec) {
        if (ShardedName.isKey(path)) {
            adopted().ifPresent(actors -> actors.spawnReceiver(path, storedSpec));
        }
    }

    private Optional<AdoptedActors> adopted() {
        return wiring.local.ownJournal() instanceof SharedJournalView view && view.isAdapted()
                ? Optional.of(new AdoptedActors(view, wiring.local, wiring.targets))
                : Optional.empty();
    }

    @Override
    public @Nullable Object ownership(String path) {
        return ShardedName.isKey(path)
                ? wiring.sharding.residence(path)
                : wiring.directory.cells().ownership();
    }

    @Override
    public void enqueueInOrder(HostedActor receiver, boolean isReply, Runnable enqueue) {
        var order = wiring.order;
        wiring.items.messages().afterBacklog(receiver, () -> {
            var name = receiver.isTerminating() ? "" : order.nameOf(receiver);
            if (!isReply) {
                order.notifyInOrder(name, null, enqueue);
            } else if (!order.delayReply(name, enqueue)) {
                enqueue.run();
            }
        });
    }

    @Override
    public void afterMessagesTo(Watcher watcher, Runnable notice) {
        wiring.order.afterMessagesTo(watcher, notice);
    }

    @Override
    public ShardedStates shardedStates() {
        return wiring.shards;
    }

    @Override
    public PeerChannel adminChannel() {
        return wiring.admin;
    }

    @Override
    public PeerChannel transactionChannel() {
        return wiring.transactions;
    }

    @Override
    public @Nullable OpenJournal sharedJournal() {
        return wiring.local.ownJournal() instanceof SharedJournalView view ? view.journal() : null;
    }

    @Override
    public boolean isUnknownMessage(AskException failure) {
        return failure instanceof UnknownTypeException;
    }
}
