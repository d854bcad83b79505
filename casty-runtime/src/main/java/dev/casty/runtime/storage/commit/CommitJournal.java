package dev.casty.runtime.storage.commit;

import dev.casty.journal.Draft;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;

/** A journal that writes {@linkplain Commit commits}. Each of its {@code append} methods commits a single entry. */
public interface CommitJournal extends OpenJournal {
    /**
     * Writes all entries and their rows atomically, or fails the receipt. Otherwise like {@link #append(String, long,
     * Entry.Kind, byte[], Receipt)}.
     */
    void commit(Commit commit);

    @Override
    default void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        commit(AppendBridge.commitOf(null, key, sequence, kind, payload, receipt));
    }

    @Override
    default void append(String key, long sequence, Draft change) {
        commit(AppendBridge.commitOf(null, key, sequence, change));
    }
}
