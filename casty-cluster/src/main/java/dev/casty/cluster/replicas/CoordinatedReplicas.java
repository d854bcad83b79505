package dev.casty.cluster.replicas;

import dev.casty.SystemEvent;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.ownership.Owner;
import dev.casty.cluster.ownership.Owners;
import dev.casty.cluster.replicas.ActivationRequest.Outcome;
import dev.casty.cluster.replication.Copy;
import dev.casty.cluster.replication.EpochOwner;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.Store;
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
import org.jspecify.annotations.Nullable;

/**
 * The replication strategy for {@code QUORUM}, {@code ALL} and shared journals, in which the nodes agree on one owner
 * for each shard. The owner sends each change to the other replicas, or writes it to the shared journal. No actor can
 * be activated before {@link #begin}.
 */
final class CoordinatedReplicas implements Replicas {
    private final NodeAddress self;
    private final Store replicaStore;
    private final Activations activations;
    private final OwnerHints hints;
    private final HostedSystem events;
    private final Supplier<String> lacking;
    private volatile @Nullable Owners owners;

    CoordinatedReplicas(
            NodeAddress self,
            Store replicaStore,
            Activations activations,
            OwnerHints hints,
            HostedSystem events,
            Supplier<String> lacking) {
        this.replicaStore = replicaStore;
        this.lacking = lacking;
        this.self = self;
        this.activations = activations;
        this.hints = hints;
        this.events = events;
    }

    /** Enables activations. Thread-safe. */
    void begin(Owners begun) {
        owners = begun;
    }

    /** Returns the shard owners, or null before {@link #begin}. Thread-safe. */
    @Nullable
    Owners owners() {
        return owners;
    }

    @Override
    public void activate(ReplicaName name, ActivationRequest request, Consumer<Outcome> asker) {
        var known = owners;
        if (known == null) {
            asker.accept(new Outcome.NotNow(self + " was started without founders"));
            return;
        }
        known.find(name.shard(), owner -> {
            switch (owner) {
                case Owner.There(long store) -> asker.accept(new Outcome.Elsewhere(store));
                case Owner.Nobody(var why) ->
                    asker.accept(new Outcome.NotNow(lacking.get().isEmpty() ? why : lacking.get()));
                case Owner.Here(var here) -> {
                    hints.forget(name.shard());
                    activations.activate(new CopiesOfOwner(here), request, asker);
                }
            }
        });
    }

    /** Activates an actor that has a state, unless it is running. No caller waits, so a failure is a dead letter. */
    void activate(EpochOwner owner, String key) {
        activations.activate(new CopiesOfOwner(owner), new ActivationRequest(key, null, null, null), outcome -> {
            if (outcome instanceof Outcome.Refused(var why) && why.get() instanceof UnknownTypeException e) {
                events.publish(new SystemEvent.DeadLetter(key, "its activation", String.valueOf(e.getMessage())));
            }
        });
    }

    private record CopiesOfOwner(EpochOwner owner) implements OwnedCopies {
        @Override
        public Shard shard() {
            return owner.ofShard();
        }

        @Override
        public void read(String key, Consumer<@Nullable Stored> reader) {
            var ownership = owner.ownership();
            owner.read(
                    key,
                    copy -> reader.accept(
                            ownership == null || owner.ownership() != ownership
                                    ? null
                                    : new Stored(copy.head().sequence(), copy.entries())));
        }

        @Override
        public void append(String key, long sequence, Entry entry, Receipt receipt) {
            owner.append(key, sequence, entry, receipt);
        }

        @Override
        public boolean isOwned() {
            return owner.ownership() != null;
        }
    }

    @Override
    public boolean isUnknown(ReplicaName name) {
        var owner = owner(name);
        return owner != null && owner.isUnknown(name.key());
    }

    @Override
    public boolean isHere(Shard shard) {
        return epoch(shard).orElse(0) > 0;
    }

    @Override
    public @Nullable Object ownership(String key, ReplicaName name) {
        var known = owners;
        return known == null ? null : known.ownership(name.shard());
    }

    @Override
    public OptionalLong epoch(Shard shard) {
        var known = owners;
        return OptionalLong.of(known == null ? 0 : known.epoch(shard));
    }

    @Override
    public void read(String key, ReplicaName name, Reader reader) {
        var owner = owner(name);
        var ownership = owner == null ? null : owner.ownership();
        if (owner == null || ownership == null) {
            reader.lost();
        } else {
            reader.owned(ownership);
            owner.read(key, copy -> reader.read(new Stored(copy.head().sequence(), copy.entries())));
        }
    }

    @Override
    public CompletableFuture<List<Entry>> peek(ReplicaName name) {
        return replicaStore.find(name.key()).thenApply(Copy::entries);
    }

    private @Nullable EpochOwner owner(ReplicaName name) {
        var known = owners;
        return known == null ? null : known.owner(name.shard());
    }

    @Override
    public void append(StateChange change) {
        var owner = owner(change.name());
        if (owner == null || owner.ownership() != change.ownership()) {
            change.receipt().failed(superseded(change.key()));
        } else {
            owner.append(change.key(), change.sequence(), change.entry(), change.receipt());
        }
    }

    @Override
    public JournalException superseded(String key) {
        return ReplicatedJournal.lost(key, "this node no longer owns its shard, and nothing was written");
    }
}
