package dev.casty.cluster.shard;

import dev.casty.journal.Entry;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the reads and writes of a shard on its owner during one epoch. Runs on the loop unless noted otherwise.
 */
public interface ShardPrimary {
    Shard shard();

    long epoch();

    /** Starts taking over the shard. Call once. */
    void start();

    /** Starts accepting writes, after the authority has recorded that the epoch is open. */
    void open();

    /** Returns whether writes are accepted. */
    boolean isOpen();

    boolean isClosed();

    void close(String reason);

    /** Describes for an operator why the shard is not open yet, and what to do. */
    String whyNotOpen();

    /**
     * Returns a token that stays the same during uninterrupted ownership, or null while the shard must not be served. A
     * state that was read under a different token is stale. Thread-safe.
     */
    @Nullable
    Object ownershipToken();

    /** Reads the state of a key. The result is valid only while the shard is open. */
    void read(String key, Consumer<Stored> reader);

    /** Writes an entry, and reports the outcome to the receipt. */
    void append(String key, long sequence, Entry entry, Receipt receipt);

    /** Returns whether the key is known to have no actor, because none was created or it was deleted. */
    boolean isUnknown(String key);

    /** Lists the keys that have a state. */
    void findKeys(Consumer<Collection<String>> found);

    /** Returns the keys that this node stores of the shard, in ascending order from {@code first}. */
    Stream<String> keysFrom(String first);
}
