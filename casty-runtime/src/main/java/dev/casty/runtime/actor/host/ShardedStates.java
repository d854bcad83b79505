package dev.casty.runtime.actor.host;

import dev.casty.ActorSpec;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An operator's access to the states that a cluster keeps in replicas or in a shared journal. Thread-safe. */
public interface ShardedStates {
    /**
     * The shards of one node, by name.
     *
     * @param stored the shards in which the node knows that there may be states
     * @param owned a token for each shard that it owns, which stays equal as long as no other node can have written to it
     */
    record Shards(Set<String> stored, Map<String, Object> owned) {}

    CompletableFuture<Shards> shards();

    /** Takes over those of the shards that have no owner and for which this node is next in line. */
    CompletableFuture<?> claim(List<String> shards);

    /** Returns the name of an actor's shard, or an empty string if its state is bound to one node. */
    String shardOf(String path);

    /** Returns whether several nodes may change an actor's state at once, as the consistency level ONE allows. */
    boolean mayDiverge(String path);

    /** Returns the journal in which this node finds the states. */
    OpenJournal journal();

    boolean isShared();

    /** Returns the path of the actor whose state a journal key holds, or null if it holds something else. */
    @Nullable
    String pathOfKey(String key);

    /** Returns the paths that a name has in all scopes of the cluster. */
    List<String> pathsOf(String name);

    /**
     * Appends a change to the state of an actor that is not running. Fails unless this node owns the shard.
     *
     * @param change returns the payload that follows the given entries, or an empty array to write nothing
     */
    CompletableFuture<?> append(String path, Function<List<Entry>, byte[]> change);

    /** Returns the time left on this node's lease, or null if it takes none. */
    @Nullable
    Duration lease();

    /**
     * Drops this node's copies of the shards that have moved away, and waits for the replicas of its own shards to catch up. Completes
     * with the reason why a replica may still have old values, or with an empty string.
     */
    default CompletableFuture<String> prepareScrub() {
        return CompletableFuture.completedFuture("");
    }

    /**
     * Activates an actor if this node owns its shard, and completes once it has started or has turned out not to run here.
     * Fails if the shard is unavailable.
     *
     * @param spec creates a keyed actor that has no state in a shared journal, or null
     */
    CompletableFuture<?> activate(String path, @Nullable ActorSpec<?> spec);
}
