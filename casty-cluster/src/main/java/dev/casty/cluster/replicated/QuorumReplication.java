package dev.casty.cluster.replicated;

import dev.casty.cluster.hosting.CoordinatedHosting;
import dev.casty.cluster.replicated.journal.StateReplication;
import dev.casty.cluster.replicated.quorum.ReplicaState;
import dev.casty.cluster.replicated.quorum.ReplicaStore;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.shard.StateUnavailableException;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The replication of {@code QUORUM} and {@code ALL} actors, whose shard's owner sends each change to the replicas. */
record QuorumReplication(CoordinatedHosting shards, ReplicaStore store) implements StateReplication {
    @Override
    public @Nullable Object ownership(String key, Shard shard) {
        return shards.ownership(key, shard);
    }

    @Override
    public OptionalLong epoch(Shard shard) {
        return OptionalLong.of(shards.epoch(shard));
    }

    @Override
    public void read(String key, ShardedName name, Consumer<Object> onOwned, Consumer<@Nullable Stored> reader) {
        var primary = shards.primary(name.shard());
        var ownership = primary == null ? null : primary.ownershipToken();
        if (primary == null || ownership == null) {
            reader.accept(null);
        } else {
            onOwned.accept(ownership);
            primary.read(key, state -> reader.accept(state));
        }
    }

    @Override
    public CompletableFuture<List<Entry>> peek(ShardedName name) {
        return store.find(name).thenApply(ReplicaState::entries);
    }

    @Override
    public void append(StateChange change) {
        var primary = shards.primary(change.name().shard());
        if (primary == null || primary.ownershipToken() != change.ownership()) {
            change.receipt().failed(superseded(change.key()));
        } else {
            primary.append(change.key(), change.sequence(), change.entry(), change.receipt());
        }
    }

    @Override
    public JournalException superseded(String key) {
        return StateUnavailableException.of(key, "this node no longer owns its shard, and nothing was written");
    }
}
