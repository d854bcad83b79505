package dev.casty.postgres.journal.batch;

import dev.casty.journal.Claim;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.QueryableState;
import dev.casty.journal.Receipt;
import dev.casty.postgres.journal.queue.QueuedTask;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.readmodel.Attachments;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An entry that has been appended to the journal and waits to be committed or rejected. */
public final class PendingEntry implements QueuedTask {
    private static final Logger LOG = LoggerFactory.getLogger(PendingEntry.class);

    private final CommitEntry entry;
    private final Receipt receipt;
    /** Null unless the commit has other entries too. */
    private final @Nullable JointCommit joint;
    /** Fixed at creation, although a draft may grow, so that the queue subtracts what it has added. */
    private final long bytes;
    /** The run whose outcome this entry shares; null if the entry was refused before it joined one. */
    private @Nullable EntryRun run;

    private @Nullable JournalException refusal;

    /** Creates the entry of a commit that has no other. */
    public PendingEntry(CommitEntry entry, Receipt receipt) {
        this(entry, receipt, null);
    }

    PendingEntry(CommitEntry entry, Receipt receipt, @Nullable JointCommit joint) {
        this.entry = entry;
        this.receipt = receipt;
        this.joint = joint;
        var content = entry.content();
        var state = content.queryableState();
        bytes = 2L * entry.key().length()
                + content.attachments().bytes()
                + content.maxBytes()
                + (state == null || state.json() == null ? 0 : state.json().length());
    }

    @Nullable
    Claim claim() {
        return entry.claim();
    }

    public String key() {
        return entry.key();
    }

    long sequence() {
        return entry.sequence();
    }

    boolean isOutdated() {
        return entry.isOutdated().getAsBoolean();
    }

    Entry.Kind kind() {
        return entry.kind();
    }

    @Nullable
    JointCommit joint() {
        return joint;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    /** Returns the payload, and must be called only once. A draft stops growing. */
    byte[] finish() {
        return entry.content().finish();
    }

    /** Returns the new queryable state after {@link #finish}, or null if it is unchanged or not needed. */
    @Nullable
    QueryableState queryableState() {
        return entry.content().queryableState();
    }

    /** Returns the attachments after {@link #finish}. */
    Attachments attachments() {
        return entry.content().attachments();
    }

    void assignTo(EntryRun owner) {
        run = owner;
    }

    @Nullable
    EntryRun run() {
        return run;
    }

    @Nullable
    JournalException refusal() {
        return refusal == null && run != null ? run.refusal() : refusal;
    }

    public void refuse(JournalException cause) {
        refusal = cause;
    }

    /** Completes the receipt. An exception from the receipt doesn't affect other entries. */
    public void complete() {
        var cause = refusal();
        try {
            if (cause == null) {
                receipt.safe();
            } else {
                receipt.failed(cause);
            }
        } catch (RuntimeException | Error e) {
            LOG.error(
                    "A receipt of the journal threw an exception; other entries are not affected."
                            + " Report this as a bug in Casty",
                    e);
        }
    }
}
