package dev.casty.postgres.journal.batch;

import dev.casty.journal.JournalException;
import dev.casty.postgres.journal.queue.QueuedTask;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A commit that waits to be written or refused. It is queued as one task, so that its entries share a batch. */
public final class PendingCommit implements QueuedTask {
    private static final Logger LOG = LoggerFactory.getLogger(PendingCommit.class);

    private Commit commit;
    /** Fixed at creation, although a draft may grow, so that the queue subtracts what it has added. */
    private final long bytes;

    private @Nullable JournalException refusal;

    public PendingCommit(Commit commit) {
        this.commit = commit;
        long sum = 0;
        for (var each : commit.entries()) {
            sum += bytes(each);
        }
        bytes = sum;
    }

    private static long bytes(CommitEntry entry) {
        var content = entry.content();
        var state = content.queryableState();
        return 2L * entry.key().length()
                + content.attachments().bytes()
                + content.maxBytes()
                + (state == null || state.json() == null ? 0 : state.json().length());
    }

    @Override
    public long bytes() {
        return bytes;
    }

    public List<CommitEntry> entries() {
        return commit.entries();
    }

    /** Finishes the drafts, so that they stop growing and can be read more than once. */
    void seal() {
        for (var each : entries()) {
            if (each.content().isDraft()) {
                commit = commit.sealed();
                return;
            }
        }
    }

    @Nullable
    JournalException refusal() {
        return refusal;
    }

    public void refuse(JournalException cause) {
        refusal = cause;
    }

    /** Completes the receipt. An exception from the receipt doesn't affect other commits. */
    public void complete() {
        try {
            if (refusal == null) {
                commit.receipt().safe();
            } else {
                commit.receipt().failed(refusal);
            }
        } catch (RuntimeException | Error e) {
            LOG.error(
                    "A receipt of the journal threw an exception; other entries are not affected."
                            + " Report this as a bug in Casty",
                    e);
        }
    }
}
