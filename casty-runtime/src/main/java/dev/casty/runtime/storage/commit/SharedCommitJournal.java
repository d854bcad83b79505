package dev.casty.runtime.storage.commit;

import dev.casty.journal.Claim;
import dev.casty.journal.Draft;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.Receipt;

/** A {@link CommitJournal} that the nodes of a cluster share. One superseded claim fails a whole commit. */
public interface SharedCommitJournal extends CommitJournal, OpenSharedJournal {
    @Override
    default void append(Claim claim, String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        commit(AppendBridge.commitOf(claim, key, sequence, kind, payload, receipt));
    }

    @Override
    default void append(Claim claim, String key, long sequence, Draft change) {
        commit(AppendBridge.commitOf(claim, key, sequence, change));
    }
}
