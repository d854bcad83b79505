package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.Shard;

/** Stops and resumes this node's actors, shard by shard, as ownership changes. Called on the loop. */
public interface ShardActors {
    /** Called when this node has lost a shard. Its actors must discard their state. */
    void lost(Shard shard);

    /** Stops a shard's actors after they finish their work, and activates none until {@link #resume}. */
    void evict(Shard shard, Runnable evicted);

    /** Allows the shard's actors to be activated here again. */
    void resume(Shard shard);

    /** Called when the tombstone of a deleted actor has been purged. */
    void tombstonePurged(String key);

    /** Called before this node takes a shard. Actors of an earlier ownership must not continue under the new one. */
    void beforeTaking(Shard shard);
}
