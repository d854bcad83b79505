package dev.casty.cluster.hosting;

import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides which node runs the actors of a shard, and activates them there. Usually that is the shard's agreed owner,
 * but the level {@code ONE} needs none. Confined to the event loop unless stated otherwise.
 */
public interface HostingStrategy {
    /** Activates an actor if this node is responsible for it, and otherwise reports which node is. */
    void activate(ShardedName name, ActivationRequest request, Consumer<Outcome> callback);

    /** Passes a shard to {@code here} if this node owns it, and otherwise reports a redirect or a reason to retry. */
    void access(Shard shard, Consumer<ShardAccess> here, Consumer<Outcome> elsewhere);

    /** Returns whether this node knows for certain that the actor does not exist. */
    default boolean isKnownAbsent(ShardedName name) {
        return false;
    }

    /** Returns whether the shard's actors run on this node. */
    boolean isLocal(Shard shard);

    /**
     * Returns a token that stays the same object for as long as this node owns the state without interruption, or null
     * if it does not own the state now. Thread-safe.
     */
    @Nullable
    Object ownership(String key, Shard shard);

    /** Like {@link #ownership}, but also null once the actor is to run on another node. Thread-safe. */
    default @Nullable Object residence(String key, ShardedName name) {
        return ownership(key, name.shard());
    }
}
