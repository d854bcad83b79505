package dev.casty.postgres.journal.batch;

import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.postgres.journal.queue.QueuedTask;
import dev.casty.runtime.storage.commit.Commit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A commit of several actors' entries. It is queued as one task, so that they are all in the same batch. */
public final class JointCommit implements QueuedTask {
    private final List<PendingEntry> entries;

    public JointCommit(Commit commit) {
        var receipt = new CombinedReceipt(commit.receipt(), commit.entries().size());
        entries = commit.entries().stream()
                .map(each -> new PendingEntry(each, receipt, this))
                .toList();
    }

    public List<PendingEntry> entries() {
        return entries;
    }

    @Override
    public long bytes() {
        return entries.stream().mapToLong(PendingEntry::bytes).sum();
    }

    /** Notifies the commit's receipt when the last entry is completed. One thread completes all of them. */
    private static final class CombinedReceipt implements Receipt {
        private final Receipt receipt;
        private int outstanding;
        private @Nullable JournalException failure;

        CombinedReceipt(Receipt receipt, int entries) {
            this.receipt = receipt;
            outstanding = entries;
        }

        @Override
        public void safe() {
            completeOne();
        }

        @Override
        public void failed(JournalException cause) {
            failure = failure == null ? cause : failure;
            completeOne();
        }

        private void completeOne() {
            if (--outstanding > 0) {
                return;
            }
            if (failure == null) {
                receipt.safe();
            } else {
                receipt.failed(failure);
            }
        }
    }
}
