package dev.casty.journal.tool.location;

import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.file.offline.StagedJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import dev.casty.runtime.storage.journal.ConvertedState;
import dev.casty.runtime.storage.journal.StoredStates;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes copied states into a new file journal. */
final class DirectoryTarget implements CopyTarget {
    private final StagedJournal staged;
    private volatile @Nullable JournalException failure;
    /** Only records failures, because closing the journal waits until all entries are durable. */
    private final Receipt receipt = CallbackReceipt.ifFailed(cause -> failure = failure == null ? cause : failure);

    DirectoryTarget(StagedJournal staged) {
        this.staged = staged;
    }

    @Override
    public void put(ConvertedState state) {
        throwIfFailed();
        long number = 0;
        for (var each : state.entries()) {
            staged.journal().append(state.key(), ++number, each.kind(), each.payload(), receipt);
        }
    }

    private void throwIfFailed() {
        var cause = failure;
        if (cause != null) {
            throw cause;
        }
    }

    @Override
    public StoredStates readBack() {
        var written = staged.readBack();
        throwIfFailed();
        return written;
    }

    @Override
    public void commit() throws IOException {
        staged.commit();
    }

    @Override
    public void close() throws IOException {
        staged.close();
    }
}
