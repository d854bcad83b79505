package dev.casty.runtime.storage.journal;

import dev.casty.journal.Stored;
import java.io.Closeable;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * A read-only snapshot of all states in a journal. Every method throws {@link dev.casty.journal.JournalException} if
 * the journal can't be read. Not thread-safe.
 */
public interface StoredStates extends Closeable {
    /** Passes each key and its state to the consumer, in any order. The consumer must not read from this journal. */
    void forEach(BiConsumer<String, Stored> state);

    /** Returns whether any key that has a state matches the predicate. */
    boolean anyKeyMatches(Predicate<String> key);

    /** Reads the state of a key. */
    Stored read(String key);

    /** Returns the journal's location, for messages. */
    String describe();

    @Override
    void close();
}
