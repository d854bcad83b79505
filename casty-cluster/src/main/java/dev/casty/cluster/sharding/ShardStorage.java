package dev.casty.cluster.sharding;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.hosting.HostingStrategy;
import dev.casty.cluster.ownership.ServiceGap;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.ShardedStates;
import dev.casty.runtime.readmodel.keys.StoredKeys;
import dev.casty.spi.KeyType;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a node that stores the states of sharded actors. It creates the node's {@link ShardServices}, and adds
 * the components that its kind of storage needs. The defaults suit a node that stores nothing itself. Confined to the
 * event loop unless stated otherwise.
 */
public interface ShardStorage {
    /** Thread-safe. */
    ShardServices services();

    /** Returns whether the states are in a journal that all nodes share. Thread-safe. */
    boolean sharesJournal();

    /** Returns whether the states survive a restart of this node. Thread-safe. */
    default boolean hasJournal() {
        return true;
    }

    /** Returns whether the nodes run the coordination store themselves. Thread-safe. */
    default boolean hasFounders() {
        return false;
    }

    /**
     * Starts the storage once the transport is running.
     *
     * @param whenPermitted runs a task once this node may write to an external coordination store
     */
    void start(Consumer<Runnable> whenPermitted);

    void stop();

    /** Returns the strategy that runs the actors of a consistency level. Thread-safe. */
    default HostingStrategy strategyOf(Consistency level) {
        return services().coordinated();
    }

    /** Returns the storage's side of the protocol between nodes. Thread-safe. */
    StoragePeers peers();

    /** Returns what this node must pass on before it leaves, in addition to its shards. Thread-safe. */
    default StorageHandover handover() {
        return StorageHandover.NONE;
    }

    /** Returns the journal that holds the states. Thread-safe. */
    OpenJournal journal();

    /** Returns the actor that is stored under a journal key other than its own, or null. Thread-safe. */
    default @Nullable String actorKeyOf(String journalKey) {
        return null;
    }

    /**
     * Returns the names of a keyed class that have a state. Thread-safe.
     *
     * @param scope the identity of one of its actors, with an empty name
     */
    StoredKeys storedKeys(KeyType<?> key, ShardedName scope, Platform platform);

    /** Returns the shards that may have states in {@link #journal}. */
    Stream<Shard> storedShards();

    /** Reports on the event loop each shard that has singletons in {@link #journal}. */
    void findSingletonShards(Consumer<Shard> found);

    /** Returns why the coordination store can't make decisions yet, or an empty string. */
    default String unavailableReason() {
        return "";
    }

    /** Returns why this node must not use its journal, if that is stale or foreign. Thread-safe. */
    default Optional<String> journalProblem() {
        return Optional.empty();
    }

    /** Returns the risks of the way in which the states are stored. They leave the node ready. Thread-safe. */
    default List<ServiceGap> warnings() {
        return List.of();
    }

    /** See {@link ShardedStates#prepareScrub}. */
    default CompletableFuture<String> prepareScrub() {
        return CompletableFuture.completedFuture("");
    }
}
