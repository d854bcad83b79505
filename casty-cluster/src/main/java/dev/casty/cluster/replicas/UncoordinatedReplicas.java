package dev.casty.cluster.replicas;

import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.replicas.ActivationRequest;
import dev.casty.cluster.replicas.ActivationRequest.Outcome;
import dev.casty.cluster.replicas.UncoordinatedStore.Held;
import dev.casty.cluster.replicas.VersionMessages.Sender;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.ReplicationException;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.versions.Version;
import dev.casty.cluster.versions.Versioned;
import dev.casty.cluster.view.MembershipView;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.host.HostedSystem;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The replication strategy for {@code ONE}, which needs no agreement between nodes. The first live node on the hash
 * ring runs the actor and sends each change to the other replicas, so each side of a partition has its own instance.
 * When the partition heals, a newer version replaces an older one, and concurrent versions are
 * {@linkplain VersionMerger merged} by the node that runs the actor from then on.
 */
final class UncoordinatedReplicas implements Replicas, VersionMessages.Receiver {
    /** How long membership changes are batched before rebalancing. */
    private static final long REBALANCE_NANOS = 50_000_000;

    private final long self;
    private final Loop loop;
    private final HostedSystem local;
    private final StoreLocations stores;
    private final UncoordinatedStore store;
    private final ReplicatedCells cells;
    private final Activations activations;
    private final VersionMessages messages;
    private final CopyDistribution copies;
    private final CopyGathering gathering;
    private final VersionMerger merger;
    private boolean rebalancing;

    @SuppressWarnings("this-escape") // no message arrives before the node has started
    UncoordinatedReplicas(
            long self,
            TargetContext context,
            MembershipView view,
            StoreLocations stores,
            UncoordinatedStore store,
            Limits limits,
            ReplicatedCells cells,
            Activations activations) {
        this.self = self;
        loop = context.loop();
        local = context.local();
        this.stores = stores;
        this.store = store;
        this.cells = cells;
        this.activations = activations;
        messages = new VersionMessages(context.links(), limits, this);
        copies = new CopyDistribution(context.self(), self, stores, view, messages);
        gathering = new CopyGathering(loop);
        merger = new VersionMerger(store, cells, copies, loop, context.local(), this::activate);
    }

    // ---- activation

    @Override
    public void activate(ReplicaName name, ActivationRequest request, Consumer<Outcome> asker) {
        var shard = name.shard();
        long owner = copies.ownerOf(shard);
        if (owner == self) {
            activations.activate(new GatheredCopies(shard), request, asker);
        } else {
            asker.accept(
                    owner == 0
                            ? new Outcome.NotNow("its node has not announced its storage ID yet")
                            : new Outcome.Elsewhere(owner));
        }
    }

    private void activate(String key, Runnable runs, Runnable doesNot) {
        var known = ReplicatedEntry.encodedSpec(current(key).entries());
        if (known == null) {
            doesNot.run();
            return;
        }
        var request = new ActivationRequest(key, known.type(), null, null);
        activate(ReplicaName.parse(key), request, outcome -> (outcome instanceof Outcome.Runs ? runs : doesNot).run());
    }

    /** Collects the versions of the other nodes first, so that an actor starts with the newest. */
    private final class GatheredCopies implements OwnedCopies {
        private final Shard shard;

        GatheredCopies(Shard shard) {
            this.shard = shard;
        }

        @Override
        public Shard shard() {
            return shard;
        }

        @Override
        public void read(String key, Consumer<@Nullable Stored> reader) {
            gather(key, () -> reader.accept(state(key)));
        }

        @Override
        public void append(String key, long sequence, Entry entry, Receipt receipt) {
            write(new StateChange(key, ReplicaName.parse(key), sequence, entry, null, null, receipt));
        }

        @Override
        public boolean isOwned() {
            return true;
        }
    }

    private void gather(String key, Runnable then) {
        gathering.await(key, copies.want(key), then);
    }

    // ---- reading and writing state

    @Override
    public boolean isHere(Shard shard) {
        return copies.isOwner(shard);
    }

    private Versioned current(String key) {
        var held = store.copies().get(key);
        return held == null ? Versioned.NOTHING : held.current;
    }

    private Stored state(String key) {
        var current = current(key);
        return new Stored(current.sequence(), current.entries());
    }

    @Override
    public @Nullable Object ownership(String key, ReplicaName name) {
        var held = store.copies().get(key);
        return held == null ? null : held.ownership;
    }

    @Override
    public OptionalLong epoch(Shard shard) {
        return OptionalLong.empty();
    }

    @Override
    public void read(String key, ReplicaName name, Reader reader) {
        if (name.isChild()) {
            // Activation only collected the parent's versions. The child may have no state yet.
            gather(key, () -> {
                reader.owned(store.held(key).ownership);
                reader.read(state(key));
            });
        } else {
            var ownership = ownership(key, name);
            if (ownership != null) {
                reader.owned(ownership);
            }
            reader.read(state(key));
        }
    }

    @Override
    public CompletableFuture<List<Entry>> peek(ReplicaName name) {
        return CompletableFuture.completedFuture(current(name.key()).entries());
    }

    @Override
    public @Nullable Versioned merging(String key) {
        return merger.merging(key);
    }

    @Override
    public void append(StateChange change) {
        if (ownership(change.key(), change.name()) != change.ownership()) {
            change.receipt().failed(superseded(change.key()));
        } else {
            write(change);
        }
    }

    @Override
    public JournalException superseded(String key) {
        return ReplicatedJournal.lost(key, "a newer version has replaced it, and nothing was written");
    }

    private void write(StateChange change) {
        var held = store.held(change.key());
        if (change.sequence() != held.current.sequence() + 1) {
            change.receipt()
                    .failed(new ReplicationException("entry " + change.sequence() + " of " + change.key()
                            + " does not follow its last entry, " + held.current.sequence()));
            return;
        }
        if (held.base == null) {
            held.base = held.current;
        }
        var before = held.current.version();
        // Two nodes may merge the same pair of versions, and must arrive at one version, not two concurrent ones.
        var merged = change.merged();
        var next = merged == null ? before.changed(self, local.wallMillis()) : before.joined(merged.version());
        held.current = held.current.with(change.entry(), next);
        if (merged != null) {
            held.met = List.of(held.current, merged);
        }
        store.writeChange(change.key(), held, change.entry(), change.receipt());
        copies.change(change.key(), change.name(), held, before, change.entry());
    }

    // ---- messages from other nodes

    void received(PeerLink from, ByteBuf item) {
        messages.received(new Sender(from.peer(), stores.of(from.peer())), item);
    }

    @Override
    public void copy(Sender from, String key, Versioned theirs, @Nullable Versioned base) {
        var held = store.held(key);
        held.known.put(from.store(), theirs.version());
        switch (held.current.version().to(theirs.version())) {
            case SAME -> acknowledge(from, key, theirs.version());
            case NEWER -> copies.ship(key, held);
            case OLDER -> {
                merger.replace(key, held, theirs);
                acknowledge(from, key, theirs.version());
            }
            case CONCURRENT -> merger.meet(key, held, theirs, base);
        }
        gathering.heard(key, from.store());
    }

    @Override
    public void change(Sender from, String key, Version before, Version after, Entry entry) {
        var held = store.held(key);
        if (held.current.version().equals(before) && held.base == null) {
            held.known.put(from.store(), after);
            held.current = held.current.with(entry, after);
            held.ownership = new Object();
            store.writeChange(key, held, entry, FailureReceipt.IGNORED);
            cells.retire(key);
            acknowledge(from, key, after);
        } else if (!held.current.version().includes(after)) {
            messages.want(from.peer(), key);
        }
    }

    /** A leaving node doesn't acknowledge: it may have finished its handover, and the sender would rely on it. */
    private void acknowledge(Sender to, String key, Version version) {
        if (!copies.isLeaving()) {
            messages.acknowledge(to.peer(), key, version);
        }
    }

    @Override
    public void acknowledged(Sender from, String key, Version version) {
        var held = store.copies().get(key);
        if (held == null) {
            return;
        }
        held.known.put(from.store(), version);
        var current = held.current.version();
        if (held.base != null && held.known.values().stream().allMatch(each -> each.includes(current))) {
            // Every node that ever had this actor has the current version, so all future versions descend from it.
            held.base = held.current;
            held.met = List.of();
        }
        dropIfNeedless(key, held);
    }

    @Override
    public void wanted(Sender from, String key) {
        var held = store.copies().get(key);
        if (held == null) {
            messages.nothing(from.peer(), key);
        } else {
            copies.copy(from.peer(), from.store(), key, held);
        }
    }

    @Override
    public void nothing(Sender from, String key) {
        gathering.heard(key, from.store());
    }

    private void dropIfNeedless(String key, Held held) {
        if (!copies.isLeaving() && cells.hosted(key) == null && copies.isNeedless(key, held)) {
            store.drop(key);
        }
    }

    // ---- membership changes

    void leaves(Peer peer) {
        copies.leaves(peer);
    }

    void forget(Peer peer) {
        copies.forget(peer);
    }

    /** Hands all local replicas to the remaining nodes, and runs {@code onDone} when they have acknowledged them. */
    void leave(Runnable left) {
        copies.leave();
        handOver(left);
    }

    private void handOver(Runnable left) {
        var all = new TreeMap<>(store.copies());
        all.forEach(copies::ship);
        if (all.entrySet().stream().allMatch(each -> copies.isNeedless(each.getKey(), each.getValue()))) {
            left.run();
        } else {
            loop.schedule(REBALANCE_NANOS, () -> handOver(left));
        }
    }

    /** Handles a peer that was declared dead, or has reappeared or restarted, so messages in flight may be lost. */
    void interrupted(long other) {
        store.copies().values().forEach(each -> each.sent.remove(other));
        messages.interrupted(other);
        rebalance();
    }

    /** Schedules a check of which actors now belong to other nodes. */
    private void rebalance() {
        if (!rebalancing) {
            rebalancing = true;
            loop.schedule(REBALANCE_NANOS, () -> {
                rebalancing = false;
                new TreeMap<>(store.copies()).forEach(this::rebalance);
            });
        }
    }

    private void rebalance(String key, Held held) {
        copies.ship(key, held);
        var shard = ReplicaName.parse(key).shard();
        long owner = copies.ownerOf(shard);
        if (owner != self && owner != 0) {
            cells.movedAway(shard, key);
            dropIfNeedless(key, held);
        }
    }
}
