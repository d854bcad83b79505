package dev.casty.cluster.hosting;

import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.journal.Entry;
import org.jspecify.annotations.Nullable;

/** Finds the specs that a journal stores with the states of this node's actors. Thread-safe. */
public interface ResidentSpecs {
    /** Returns the spec of an actor, or of its top-level ancestor; null if it does not run here. */
    @Nullable
    EncodedSpec specOf(String key);

    /** Like {@link #specOf(String)}, but without the constructor's arguments if the entry is the tombstone of an erased actor. */
    @Nullable
    EncodedSpec specOf(String key, Entry.Kind kind, byte[] payload);
}
