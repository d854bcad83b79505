package dev.casty.cluster.hosting;

import dev.casty.SystemEvent;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.ownership.OwnershipService;
import dev.casty.cluster.ownership.ShardOwner;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardPrimary;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.journal.Entry;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.actor.host.HostedSystem;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs each actor on the node that holds the lease on its shard. No actor can be activated before {@link #start}.
 */
public final class CoordinatedHosting implements HostingStrategy {
    private final NodeAddress self;
    private final ShardActivator activator;
    private final OwnerHints hints;
    private final HostedSystem events;
    private final Supplier<String> unavailableReason;
    private volatile @Nullable OwnershipService owners;

    public CoordinatedHosting(
            NodeAddress self,
            ShardActivator activator,
            OwnerHints hints,
            HostedSystem events,
            Supplier<String> unavailableReason) {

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
    public void activate(ShardedName name, ActivationRequest request, Consumer<Outcome> callback) {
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
                    reader.accept(new OwnerAccess(here));
                }
            }
        });
    }

    /** Activates an actor that has a state, unless it is running. No caller waits, so a failure is a dead letter. */
    public void activate(ShardPrimary owner, String key) {
        activator.activate(new OwnerAccess(owner), ActivationRequest.existing(key, null), outcome -> {
            if (outcome instanceof Outcome.Refused(var reason) && reason.get() instanceof UnknownTypeException e) {
                events.publish(new SystemEvent.DeadLetter(key, "its activation", String.valueOf(e.getMessage())));
            }
        });
    }

    private record OwnerAccess(ShardPrimary owner) implements ShardAccess {
        @Override
        public Stream<String> keysFrom(String first) {
            return owner.keysFrom(first);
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
                    stored -> reader.accept(ownership == null || owner.ownershipToken() != ownership ? null : stored));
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
    public boolean isKnownAbsent(ShardedName name) {
        var owner = primary(name.shard());
        return owner != null && owner.isUnknown(name.key());
    }

    @Override
    public boolean isLocal(Shard shard) {
        return epoch(shard) > 0;
    }

    /** Returns the epoch in which this node owns a shard, or 0 if it doesn't. Thread-safe. */
    public long epoch(Shard shard) {
        var current = owners;
        return current == null ? 0 : current.table().epoch(shard);
    }

    /** Returns the primary that serves a shard's reads and writes, or null if this node doesn't own it. Thread-safe. */
    public @Nullable ShardPrimary primary(Shard shard) {
        var current = owners;
        return current == null ? null : current.table().primary(shard);
    }

    @Override
    public @Nullable Object ownership(String key, Shard shard) {
        var current = owners;
        return current == null ? null : current.table().ownershipToken(shard);
    }
}
