package dev.casty.journal.tool;

import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.runtime.journal.FolderInMaking;
import dev.casty.runtime.journal.MovedState;
import dev.casty.runtime.journal.StoredStates;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes copied states into a new file journal. */
final class FolderTarget implements CopyTarget {
    private final FolderInMaking folder;
    private volatile @Nullable JournalException failure;

    FolderTarget(FolderInMaking folder) {
        this.folder = folder;
    }

    private final Receipt receipt = new Receipt() {
        @Override
        public void safe() {
            // Closing the journal waits until all entries are durable.
        }

        @Override
        public void failed(JournalException cause) {
            failure = failure == null ? cause : failure;
        }
    };

    @Override
    public void put(MovedState state) {
        requireWritten();
        long number = 0;
        for (var each : state.entries()) {
            folder.journal().append(state.key(), ++number, each.kind(), each.payload(), receipt);
        }
    }

    private void requireWritten() {
        var cause = failure;
        if (cause != null) {
            throw cause;
        }
    }

    @Override
    public StoredStates written() {
        var written = folder.written();
        requireWritten();
        return written;
    }

    @Override
    public void finish() throws IOException {
        folder.finish();
    }

    @Override
    public void close() throws IOException {
        folder.close();
    }
}
