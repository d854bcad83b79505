package dev.casty.cluster.replicated.eventual;

import dev.casty.cluster.hosting.ActivationRequest;
import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.hosting.HostingStrategy;
import dev.casty.cluster.hosting.ShardAccess;
import dev.casty.cluster.hosting.ShardActivator;
import dev.casty.cluster.hosting.ShardedActors;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.link.MemberRoles;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.replicated.eventual.VersionMessages.Sender;
import dev.casty.cluster.replicated.eventual.VersionStore.LocalReplica;
import dev.casty.cluster.replicated.journal.StateReplication;
import dev.casty.cluster.replicated.versions.VectorVersion;
import dev.casty.cluster.replicated.versions.VersionedState;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.shard.StateUnavailableException;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replication strategy for {@code ONE}, which needs no agreement between nodes. The first live node on the hash
 * ring runs the actor and sends each change to the other replicas, so each side of a partition has its own instance.
 * When the partition heals, a newer version replaces an older one, and concurrent versions are
 * {@linkplain VersionMerger merged} by the node that runs the actor from then on.
 */
public final class EventualReplication implements HostingStrategy, StateReplication, VersionMessages.Receiver {
    /** How long membership changes are batched before rebalancing. */
    private static final long REBALANCE_NANOS = 50_000_000;

    private final long self;
    private final Loop loop;
    private final HostedSystem local;
    private final PeerStorages storages;
    private final VersionStore store;
    private final ShardedActors actors;
    private final ShardActivator activator;
    private final VersionMessages messages;
    private final VersionDistributor distributor;
    private final VersionCollector collector;
    private final VersionMerger merger;
    private final boolean isMain;
    private boolean rebalancing;

    @SuppressWarnings("this-escape") // no message arrives before the node has started
    public EventualReplication(
            long self,
            TargetContext context,
            MemberRoles roles,
            PeerStorages storages,
            VersionStore store,
            ShardedActors actors,
            ShardActivator activator) {
        this.self = self;
        isMain = roles.isMain();
        loop = context.loop();
        local = context.local();
        this.storages = storages;
        this.store = store;
        this.actors = actors;
        this.activator = activator;
        messages = new VersionMessages(context.links(), this);
        distributor = new VersionDistributor(context.self(), self, storages, roles, messages, this::rebalance);
        collector = new VersionCollector(loop);
        merger = new VersionMerger(store, actors, distributor, loop, context.local(), this::activate);
    }

    // ---- activation

    @Override
    public void activate(ShardedName name, ActivationRequest request, Consumer<Outcome> callback) {
        access(name.shard(), shard -> activator.activate(shard, request, callback), callback);
    }

    @Override
    public void access(Shard shard, Consumer<ShardAccess> reader, Consumer<Outcome> callback) {
        long owner = distributor.ownerOf(shard);
        if (owner == self) {
            reader.accept(new CollectingAccess(shard));
        } else {
            callback.accept(
                    owner == 0
                            ? new Outcome.RetryLater(
                                    isMain
                                            ? "its node has not announced its storage ID yet"
                                            : "no node with the role main is ready")
                            : new Outcome.Redirect(owner));
        }
    }

    private void activate(String key, Runnable onRunning, Runnable onFailure) {
        var spec = ShardedEntry.encodedSpec(current(key).entries());
        if (spec == null) {
            onFailure.run();
            return;
        }
        var request = ActivationRequest.existing(key, spec.type());
        activate(
                ShardedName.parse(key),
                request,
                outcome -> (outcome instanceof Outcome.Running ? onRunning : onFailure).run());
    }

    /** Collects the versions of the other nodes first, so that an actor starts with the newest. */
    private final class CollectingAccess implements ShardAccess {
        private final Shard shard;

        CollectingAccess(Shard shard) {
            this.shard = shard;
        }

        @Override
        public Stream<String> keysFrom(String first) {
            return store.keysFrom(shard, first);
        }

        @Override
        public Shard shard() {
            return shard;
        }

        @Override
        public void read(String key, Consumer<@Nullable Stored> reader) {
            collectVersions(key, () -> reader.accept(state(key)));
        }

        @Override
        public void append(String key, long sequence, Entry entry, Receipt receipt) {
            write(new StateChange(key, ShardedName.parse(key), sequence, entry, null, null, receipt));
        }

        @Override
        public boolean isOwned() {
            return true;
        }
    }

    private void collectVersions(String key, Runnable callback) {
        collector.await(key, distributor.requestFromAll(key), callback);
    }

    // ---- reading and writing state

    @Override
    public boolean isLocal(Shard shard) {
        return distributor.isOwner(shard);
    }

    private VersionedState current(String key) {
        var replica = store.replicas().get(key);
        return replica == null ? VersionedState.EMPTY : replica.current;
    }

    private Stored state(String key) {
        var current = current(key);
        return new Stored(current.sequence(), current.entries());
    }

    @Override
    public @Nullable Object ownership(String key, Shard shard) {
        var replica = store.replicas().get(key);
        return replica == null ? null : replica.ownership;
    }

    @Override
    public @Nullable Object residence(String key, ShardedName name) {
        var replica = store.replicas().get(key);
        return replica == null || replica.runsElsewhere ? null : replica.ownership;
    }

    @Override
    public OptionalLong epoch(Shard shard) {
        return OptionalLong.empty();
    }

    @Override
    public void read(String key, ShardedName name, Consumer<Object> onOwned, Consumer<@Nullable Stored> reader) {
        if (name.isChild()) {
            // Activation only collected the parent's versions. The child may have no state yet.
            collectVersions(key, () -> {
                onOwned.accept(store.getOrCreate(key).ownership);
                reader.accept(state(key));
            });
        } else {
            var ownership = ownership(key, name.shard());
            if (ownership != null) {
                onOwned.accept(ownership);
            }
            reader.accept(state(key));
        }
    }

    @Override
    public CompletableFuture<List<Entry>> peek(ShardedName name) {
        return CompletableFuture.completedFuture(current(name.key()).entries());
    }

    @Override
    public @Nullable VersionedState merging(String key) {
        return merger.merging(key);
    }

    @Override
    public void append(StateChange change) {
        if (ownership(change.key(), change.name().shard()) != change.ownership()) {
            change.receipt().failed(superseded(change.key()));
        } else {
            write(change);
        }
    }

    @Override
    public JournalException superseded(String key) {
        return StateUnavailableException.of(key, "a newer version has replaced it, and nothing was written");
    }

    private void write(StateChange change) {
        var replica = store.getOrCreate(change.key());
        if (change.sequence() != replica.current.sequence() + 1) {
            change.receipt()
                    .failed(new StateUnavailableException("entry " + change.sequence() + " of " + change.key()
                            + " does not follow its last entry, " + replica.current.sequence()));
            return;
        }
        if (replica.base == null) {
            replica.base = replica.current;
        }
        var before = replica.current.version();
        // Two nodes may merge the same pair of versions, and must arrive at one version, not two concurrent ones.
        var merged = change.merged();
        var next = merged == null ? before.incremented(self, local.wallMillis()) : before.merged(merged.version());
        replica.current = replica.current.with(change.entry(), next);
        if (merged != null) {
            replica.lastMerged = List.of(replica.current, merged);
        }
        store.writeChange(change.key(), replica, change.entry(), change.receipt());
        distributor.sendChange(change.key(), change.name(), replica, before, change.entry());
    }

    // ---- messages from other nodes

    public void received(PeerLink from, ByteBuf item) {
        messages.received(new Sender(from.peer(), storages.storageIdOf(from.peer())), item);
    }

    @Override
    public void fullState(Sender from, String key, VersionedState theirs, @Nullable VersionedState base) {
        var replica = store.getOrCreate(key);
        replica.peerVersions.put(from.storageId(), theirs.version());
        switch (replica.current.version().relationTo(theirs.version())) {
            case SAME -> acknowledge(from, key, theirs.version());
            case NEWER -> distributor.sendMissing(key, replica);
            case OLDER -> {
                merger.replace(key, replica, theirs);
                acknowledge(from, key, theirs.version());
            }
            case CONCURRENT -> merger.onConflict(key, replica, theirs, base);
        }
        collector.onResponse(key, from.storageId());
    }

    @Override
    public void change(Sender from, String key, VectorVersion before, VectorVersion after, Entry entry) {
        var replica = store.getOrCreate(key);
        if (replica.current.version().equals(before) && replica.base == null) {
            replica.peerVersions.put(from.storageId(), after);
            replica.current = replica.current.with(entry, after);
            replica.ownership = new Object();
            store.writeChange(key, replica, entry, CallbackReceipt.IGNORED);
            actors.retire(key);
            acknowledge(from, key, after);
        } else if (!replica.current.version().includes(after)) {
            messages.request(from.peer(), key);
        }
    }

    /** A leaving node doesn't acknowledge: it may have finished its handover, and the sender would rely on it. */
    private void acknowledge(Sender to, String key, VectorVersion version) {
        if (!distributor.isLeaving()) {
            messages.acknowledge(to.peer(), key, version);
        }
    }

    @Override
    public void onAcknowledged(Sender from, String key, VectorVersion version) {
        var replica = store.replicas().get(key);
        if (replica == null) {
            return;
        }
        replica.peerVersions.put(from.storageId(), version);
        var current = replica.current.version();
        if (replica.base != null && replica.peerVersions.values().stream().allMatch(each -> each.includes(current))) {
            // Every node that ever had this actor has the current version, so all future versions descend from it.
            replica.base = replica.current;
            replica.lastMerged = List.of();
        }
        dropIfRedundant(key, replica);
    }

    @Override
    public void onRequest(Sender from, String key) {
        var replica = store.replicas().get(key);
        if (replica == null) {
            messages.noVersion(from.peer(), key);
        } else {
            distributor.sendState(from.peer(), from.storageId(), key, replica);
        }
    }

    @Override
    public void noVersion(Sender from, String key) {
        collector.onResponse(key, from.storageId());
    }

    private void dropIfRedundant(String key, LocalReplica replica) {
        if (!distributor.isLeaving() && actors.hosted(key) == null && distributor.isRedundant(key, replica)) {
            store.drop(key);
        }
    }

    // ---- membership changes

    public void onPeerLeaving(Peer peer) {
        distributor.onPeerLeaving(peer);
    }

    public void forget(Peer peer) {
        distributor.forget(peer);
    }

    /** Hands all local replicas to the remaining nodes, and runs {@code onDone} when they have acknowledged them. */
    public void leave(Runnable onDone) {
        distributor.leave();
        handOver(List.of(), onDone);
    }

    /** Polls the replicas that were missing last time, and all of them once those have been acknowledged. */
    private void handOver(List<String> awaited, Runnable onDone) {
        var stillAwaited = sendUnacknowledged(awaited);
        var missing = stillAwaited.isEmpty() ? sendUnacknowledged(store.keys()) : stillAwaited;
        if (missing.isEmpty()) {
            onDone.run();
        } else {
            loop.schedule(REBALANCE_NANOS, () -> handOver(missing, onDone));
        }
    }

    private List<String> sendUnacknowledged(List<String> keys) {
        var missing = new ArrayList<String>();
        for (var key : keys) {
            var replica = store.replicas().get(key);
            if (replica != null && !distributor.isRedundant(key, replica)) {
                distributor.sendMissing(key, replica);
                missing.add(key);
            }
        }
        return missing;
    }

    /** Handles a peer that was declared dead, or has reappeared or restarted, so messages in flight may be lost. */
    public void onLinkReset(long storageId) {
        store.replicas().values().forEach(each -> each.sent.remove(storageId));
        messages.discardTransfer(storageId);
        rebalance();
    }

    /** Schedules a check of which actors now belong to other nodes. */
    private void rebalance() {
        if (!rebalancing) {
            rebalancing = true;
            loop.schedule(REBALANCE_NANOS, () -> {
                rebalancing = false;
                new TreeMap<>(store.replicas()).forEach(this::rebalance);
            });
        }
    }

    private void rebalance(String key, LocalReplica replica) {
        distributor.sendMissing(key, replica);
        var shard = ShardedName.parse(key).shard();
        long owner = distributor.ownerOf(shard);
        replica.runsElsewhere = owner != self && owner != 0;
        if (replica.runsElsewhere) {
            actors.movedAway(key);
            dropIfRedundant(key, replica);
        }
    }
}
