package dev.casty.cluster.hosting;

import dev.casty.SystemEvent;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.ownership.OwnershipService;
import dev.casty.cluster.ownership.ShardOwner;
import dev.casty.cluster.quorum.ReplicaState;
import dev.casty.cluster.quorum.ReplicaStore;
import dev.casty.cluster.quorum.ReplicatedName;
import dev.casty.cluster.quorum.Shard;
import dev.casty.cluster.quorum.ShardPrimary;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.host.HostedSystem;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replication strategy for {@code QUORUM}, {@code ALL} and shared journals, in which the nodes agree on one owner
 * for each shard. The owner sends each change to the other replicas, or writes it to the shared journal. No actor can
 * be activated before {@link #start}.
 */
public final class CoordinatedReplication implements ReplicationStrategy {
    private final NodeAddress self;
    private final ReplicaStore replicaStore;
    private final ReplicaActivator activator;
    private final OwnerHints hints;
    private final HostedSystem events;
    private final Supplier<String> unavailableReason;
    private volatile @Nullable OwnershipService owners;

    public CoordinatedReplication(
            NodeAddress self,
            ReplicaStore replicaStore,
            ReplicaActivator activator,
            OwnerHints hints,
            HostedSystem events,
            Supplier<String> unavailableReason) {
        this.replicaStore = replicaStore;
        this.unavailableReason = unavailableReason;
        this.self = self;
        this.activator = activator;
        this.hints = hints;
        this.events = events;
    }

    /** Enables activations. Thread-safe. */
    public void start(OwnershipService shardOwners) {
        owners = shardOwners;
    }

    /** Returns the shard owners, or null before {@link #start}. Thread-safe. */
    public @Nullable OwnershipService owners() {
        return owners;
    }

    @Override
    public void activate(ReplicatedName name, ActivationRequest request, Consumer<Outcome> callback) {
        access(name.shard(), shard -> activator.activate(shard, request, callback), callback);
    }

    @Override
    public void access(Shard shard, Consumer<ShardAccess> reader, Consumer<Outcome> callback) {
        var current = owners;
        if (current == null) {
            callback.accept(new Outcome.RetryLater(self + " was started without founders"));
            return;
        }
        current.find(shard, owner -> {
            switch (owner) {
                case ShardOwner.Remote(long storageId) -> callback.accept(new Outcome.Redirect(storageId));
                case ShardOwner.Unavailable(var reason) ->
                    callback.accept(new Outcome.RetryLater(
                            unavailableReason.get().isEmpty() ? reason : unavailableReason.get()));
                case ShardOwner.Local(var here) -> {
                    hints.remove(shard);
                    reader.accept(new OwnerAccess(here, replicaStore));
                }
            }
        });
    }

    /** Activates an actor that has a state, unless it is running. No caller waits, so a failure is a dead letter. */
    public void activate(ShardPrimary owner, String key) {
        activator.activate(new OwnerAccess(owner, replicaStore), ActivationRequest.existing(key, null), outcome -> {
            if (outcome instanceof Outcome.Refused(var reason) && reason.get() instanceof UnknownTypeException e) {
                events.publish(new SystemEvent.DeadLetter(key, "its activation", String.valueOf(e.getMessage())));
            }
        });
    }

    private record OwnerAccess(ShardPrimary owner, ReplicaStore store) implements ShardAccess {
        @Override
        public Stream<String> keysFrom(String first) {
            return store.keysFrom(owner.shard(), first);
        }

        @Override
        public Shard shard() {
            return owner.shard();
        }

        @Override
        public void read(String key, Consumer<@Nullable Stored> reader) {
            var ownership = owner.ownershipToken();
            owner.read(
                    key,
                    replica -> reader.accept(
                            ownership == null || owner.ownershipToken() != ownership
                                    ? null
                                    : new Stored(replica.head().sequence(), replica.entries())));
        }

        @Override
        public void append(String key, long sequence, Entry entry, Receipt receipt) {
            owner.append(key, sequence, entry, receipt);
        }

        @Override
        public boolean isOwned() {
            return owner.ownershipToken() != null;
        }
    }

    @Override
    public boolean isKnownAbsent(ReplicatedName name) {
        var owner = owner(name);
        return owner != null && owner.isUnknown(name.key());
    }

    @Override
    public boolean isLocal(Shard shard) {
        return epoch(shard).orElse(0) > 0;
    }

    @Override
    public @Nullable Object ownership(String key, Shard shard) {
        var current = owners;
        return current == null ? null : current.ownershipToken(shard);
    }

    @Override
    public OptionalLong epoch(Shard shard) {
        var current = owners;
        return OptionalLong.of(current == null ? 0 : current.epoch(shard));
    }

    @Override
    public void read(String key, ReplicatedName name, ReadCallback reader) {
        var owner = owner(name);
        var ownership = owner == null ? null : owner.ownershipToken();
        if (owner == null || ownership == null) {
            reader.onOwnershipLost();
        } else {
            reader.onOwned(ownership);
            owner.read(key, replica -> reader.onState(new Stored(replica.head().sequence(), replica.entries())));
        }
    }

    @Override
    public CompletableFuture<List<Entry>> peek(ReplicatedName name) {
        return replicaStore.find(name).thenApply(ReplicaState::entries);
    }

    private @Nullable ShardPrimary owner(ReplicatedName name) {
        var current = owners;
        return current == null ? null : current.primary(name.shard());
    }

    @Override
    public void append(StateChange change) {
        var owner = owner(change.name());
        if (owner == null || owner.ownershipToken() != change.ownership()) {
            change.receipt().failed(superseded(change.key()));
        } else {
            owner.append(change.key(), change.sequence(), change.entry(), change.receipt());
        }
    }

    @Override
    public JournalException superseded(String key) {
        return ReplicatedJournal.unavailable(key, "this node no longer owns its shard, and nothing was written");
    }
}
