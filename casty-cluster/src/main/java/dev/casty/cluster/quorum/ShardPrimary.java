package dev.casty.cluster.quorum;

import dev.casty.cluster.quorum.ReplicationMessage.Response;
import dev.casty.journal.Entry;
import dev.casty.journal.Receipt;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves the reads and writes of a shard on its owner during one epoch. It is a {@link QuorumPrimary} if the state is
 * replicated across nodes, and a {@link FencedPrimary} if the nodes share a journal. Runs on the loop unless noted
 * otherwise.
 */
public sealed interface ShardPrimary permits QuorumPrimary, FencedPrimary {
    Shard shard();

    long epoch();

    QuorumPrimary.ReplicaSet replicaSet();

    /** Starts taking over the shard. Call once. */
    void start();

    /** Starts accepting writes, after the authority has recorded that the epoch is open. */
    void open();

    /** Returns whether writes are accepted. */
    boolean isOpen();

    boolean isClosed();

    void close(String reason);

    /** Returns whether {@link #tick} needs to be called. */
    boolean isBusy();

    /** Drives retries, and times out writes that have waited longer than the given time. */
    void tick(long timeoutNanos);

    /** Describes for an operator why the shard is not open yet, and what to do. */
    String whyNotOpen();

    /**
     * Returns a token that stays the same during uninterrupted ownership, or null while the shard must not be served. A
     * state that was read under a different token is stale. Thread-safe.
     */
    @Nullable
    Object ownershipToken();

    /** Returns whether a store has been sent all writes, so that its node could take over. */
    boolean isSynced(long store);

    /** Returns the number of unacknowledged writes for each other replica. */
    default Map<Long, Long> lag() {
        return Map.of();
    }

    /** Handles a backup's response. */
    default void received(long from, Response response) {}

    /** Called when a store's node becomes reachable. Earlier messages to it may have been lost. */
    default void reachable(long store) {}

    /** Reads the state of a key. The result is valid only while the shard is open. */
    void read(String key, Consumer<ReplicaState> reader);

    /** Writes an entry, and reports the outcome to the receipt. */
    void append(String key, long sequence, Entry entry, Receipt receipt);

    /** Returns whether the key is known to have no actor, because none was created or it was deleted. */
    boolean isUnknown(String key);

    /** Lists the keys that have a state. */
    void findKeys(Consumer<Collection<String>> found);
}
