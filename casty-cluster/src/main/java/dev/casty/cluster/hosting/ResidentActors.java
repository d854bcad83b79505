package dev.casty.cluster.hosting;

import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.journal.Entry;
import org.jspecify.annotations.Nullable;

/** The actors of this node, as the journal of their states sees them. Thread-safe. */
public interface ResidentActors {
    /** Returns the spec of an actor, or of its top-level ancestor; null if it does not run here. */
    @Nullable
    EncodedSpec specOf(String key);

    /** Like {@link #specOf(String)}, but without the constructor's arguments if the entry is the tombstone of an erased actor. */
    @Nullable
    EncodedSpec specOf(String key, Entry.Kind kind, byte[] payload);

    /** Retires an actor whose creation could not be recorded. */
    void retire(String key);
}
