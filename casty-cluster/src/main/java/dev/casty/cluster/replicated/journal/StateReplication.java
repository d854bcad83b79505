package dev.casty.cluster.replicated.journal;

import dev.casty.cluster.hosting.HostingStrategy;
import dev.casty.cluster.replicated.versions.VersionedState;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The way an actor's state is replicated, which depends on its consistency level: from an agreed owner for
 * {@code QUORUM} and {@code ALL}, or without one for {@code ONE}. Confined to the event loop unless stated otherwise.
 */
public interface StateReplication {
    /** See {@link HostingStrategy#ownership}. */
    @Nullable
    Object ownership(String key, Shard shard);

    /** Returns the ownership epoch: 0 if the shard is not owned, empty if the strategy has no epochs. Thread-safe. */
    OptionalLong epoch(Shard shard);

    /**
     * Reads the state of an actor that is being activated.
     *
     * @param onOwned receives the ownership token, before the state
     * @param reader receives the state, or null if this node no longer owns it
     */
    void read(String key, ShardedName name, Consumer<Object> onOwned, Consumer<@Nullable Stored> reader);

    /** Reads the entries of this node's replica, if it has one, without owning the actor. */
    CompletableFuture<List<Entry>> peek(ShardedName name);

    /** Returns the concurrent version that the actor is merging now, or null. Called on the actor's thread. */
    default @Nullable VersionedState merging(String key) {
        return null;
    }

    /** Writes a change of an actor that runs on this node. */
    void append(StateChange change);

    /** Returns the failure for a change that was rejected because it is based on an outdated state. */
    JournalException superseded(String key);

    /**
     * A change to an actor's state.
     *
     * @param ownership the token under which the actor read its state, or null if it has not read it
     * @param merged the concurrent version that this change merges, or null
     */
    record StateChange(
            String key,
            ShardedName name,
            long sequence,
            Entry entry,
            @Nullable Object ownership,
            @Nullable VersionedState merged,
            Receipt receipt) {}
}
