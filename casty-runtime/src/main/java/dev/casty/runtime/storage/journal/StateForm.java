package dev.casty.runtime.storage.journal;

import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import java.time.Instant;
import java.util.List;
import java.util.SequencedMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A service interface for reading and editing actor states that another module stores in its own format. The cluster,
 * for example, wraps each state with the actor's spec and replica version. Tools find implementations with
 * {@link java.util.ServiceLoader}, so they don't depend on that module.
 */
public interface StateForm {
    /** Returns whether this key belongs to the module. */
    boolean covers(String key);

    /** Returns the path of the actor stored under this key, or null if the key holds the module's own metadata. */
    @Nullable
    String path(String key);

    /**
     * Unwraps the entries that the actor itself wrote, oldest first. The list is empty if it has no state.
     *
     * @param journaled the journal's entries, oldest first
     * @throws dev.casty.codec.CodecException if they are not in the module's format
     */
    List<Entry> read(String key, List<Entry> journaled);

    /**
     * Wraps the actor's next entry in a journal entry that takes precedence over all other replicas.
     *
     * @param journaled the journal's entries, oldest first, which must hold a state
     * @throws dev.casty.codec.CodecException if they are not in the module's format
     */
    Entry next(String key, List<Entry> journaled, Entry entry);

    /** Returns whether other journals may have a newer replica of the state under this key. */
    default boolean isReplicated(String key) {
        return false;
    }

    /**
     * Like {@link #next} for the first journal, but returns a snapshot that can replace the state in each of them.
     *
     * @param key a {@linkplain #isReplicated replicated} key
     * @param journals the journals of all nodes, by the names to use in messages
     * @throws IllegalStateException if the first journal's state is not the newest; the message says what to do
     */
    default Entry nextForAll(String key, SequencedMap<String, OpenJournal> journals, Entry entry) {
        throw new IllegalArgumentException(key + " is not replicated");
    }

    /**
     * Re-forms a cluster from these journals after a majority of its nodes was lost permanently.
     *
     * @param journals the surviving journals, starting with the one that becomes the authority
     * @param apply false for a dry run, which only reports what would be lost
     * @return the lines to print; empty if the module has no clusters
     * @throws IllegalStateException if no rescue is needed; the message says why
     */
    default List<String> rescue(List<OpenJournal> journals, boolean apply) {
        return List.of();
    }

    /**
     * Creates the journals of a new cluster from those in a backup. The first one receives all replicated states.
     *
     * @param random the source of the new cluster's identity
     * @param now the current time, from which new fencing tokens are derived
     * @return the lines to print, or null if the module has no clusters
     * @throws dev.casty.journal.JournalException if the journals are not enough for a consistent state
     */
    default @Nullable List<String> restore(List<RestoredJournal> journals, RandomGenerator random, Instant now) {
        return null;
    }

    /**
     * Changes the cluster id that a shared journal records.
     *
     * @return false if the module has no clusters
     * @throws IllegalArgumentException if {@code to} is blank, or if the journal records neither of the two ids
     */
    default boolean renameCluster(OpenJournal journal, String from, String to) {
        return false;
    }

    /** Returns a converter for copying states out of these journals, or null if the module has none. */
    default @Nullable StateConverter converter(List<StoredStates> journals, TargetJournalKind target) {
        return null;
    }

    /** Returns instructions for an operator who has edited the state under this key, or an empty string. */
    String advice(String key);
}
