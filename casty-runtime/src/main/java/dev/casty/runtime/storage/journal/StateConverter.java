package dev.casty.runtime.storage.journal;

import dev.casty.journal.Stored;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Converts states one at a time to the format of the journal that they are being copied into. If there are several
 * source journals, they belong to the nodes of one cluster, and each actor is copied once.
 */
public interface StateConverter {
    /**
     * Converts a state.
     *
     * @param journal the index of its source journal
     * @return null if the key is not an actor's, or if another journal's replica is used instead
     * @throws dev.casty.codec.CodecException if the state is not in the module's format
     */
    @Nullable
    ConvertedState convert(int journal, String key, Stored stored);

    /** Emits the states that were deferred, and the metadata that the target also needs. Call it last. */
    void finish(Consumer<ConvertedState> sink);

    /** Returns the reasons why copied states may be stale; empty if every state is known to be the latest. */
    List<Warning> warnings();

    /**
     * A warning about several actors.
     *
     * @param text the text that follows the number of actors
     * @param count the number of actors
     * @param examples the paths of some of them
     */
    record Warning(String text, long count, List<String> examples) {}
}
