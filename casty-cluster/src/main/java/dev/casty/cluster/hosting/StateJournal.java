package dev.casty.cluster.hosting;

import dev.casty.cluster.shard.ShardedName;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The journal of actors that can move between nodes. */
public interface StateJournal extends OpenJournal {
    /** Lets an actor start before its first entry is written; see {@link DeferredCreations}. Call it on the loop. */
    void deferCreation(String key, long sequence, Entry creation);

    /** Starts writing an actor's first entry if that is still deferred. */
    void flushCreation(String key);

    /** Runs a task on the loop that may start an actor, whose current state need then not be read again. */
    default void whileCached(String key, Stored state, Runnable task) {
        task.run();
    }

    /** Returns why the state that is being passed to a reader can't be used, or null if it can. On the loop. */
    default @Nullable String readRefusal() {
        return null;
    }

    /** Drops what is tracked for an actor that has stopped on this node. */
    void forget(String key);

    /** Reads the entries that this node has of an actor, without owning it. Call it on the event loop. */
    CompletableFuture<List<Entry>> peek(ShardedName name);
}
