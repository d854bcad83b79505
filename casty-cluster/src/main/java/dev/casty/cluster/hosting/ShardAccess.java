package dev.casty.cluster.hosting;

import dev.casty.cluster.shard.Shard;
import dev.casty.journal.Entry;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes the actor states of one shard while its owner activates an actor. Confined to the event loop. */
public interface ShardAccess {
    Shard shard();

    /** Reads an actor's state. The reader receives null if the shard's owner has changed meanwhile. */
    void read(String key, Consumer<@Nullable Stored> reader);

    /** Writes the entry that records an actor's spec. */
    void append(String key, long sequence, Entry entry, Receipt receipt);

    /** Returns whether this node still owns the shard. */
    boolean isOwned();

    /** Returns the shard's keys in ascending order, starting at {@code first}. Some may have no state. */
    Stream<String> keysFrom(String first);
}
