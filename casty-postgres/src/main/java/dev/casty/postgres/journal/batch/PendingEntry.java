package dev.casty.postgres.journal.batch;

import dev.casty.journal.Claim;
import dev.casty.journal.Draft;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.QueryableState;
import dev.casty.journal.Receipt;
import dev.casty.postgres.journal.queue.QueuedTask;
import dev.casty.runtime.storage.readmodel.Attachments;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An entry that has been appended to the journal and waits to be committed or rejected. */
public final class PendingEntry implements QueuedTask {
    private static final Logger LOG = LoggerFactory.getLogger(PendingEntry.class);

    private final @Nullable Claim claim;
    private final String key;
    private final long sequence;
    private final Entry.Kind kind;
    /** Null until {@link #finish} if the entry is a draft. */
    private byte @Nullable [] payload;

    private final Receipt receipt;
    /** Fixed at creation, although a draft may grow, so that the queue subtracts what it has added. */
    private final long bytes;
    /** The run whose outcome this entry shares; null if the entry was refused before it joined one. */
    private @Nullable EntryRun run;

    private @Nullable JournalException refusal;

    public PendingEntry(
            @Nullable Claim claim,
            String key,
            long sequence,
            Entry.Kind kind,
            byte @Nullable [] payload,
            Receipt receipt) {
        this.claim = claim;
        this.key = key;
        this.sequence = sequence;
        this.kind = kind;
        this.payload = payload;
        this.receipt = receipt;
        var state = receipt.queryableState();
        bytes = 2L * key.length()
                + Attachments.of(receipt).bytes()
                + (payload != null ? payload.length : receipt instanceof Draft draft ? draft.maxBytes() : 0)
                + (state == null || state.json() == null ? 0 : state.json().length());
    }

    @Nullable
    Claim claim() {
        return claim;
    }

    public String key() {
        return key;
    }

    long sequence() {
        return sequence;
    }

    Entry.Kind kind() {
        return kind;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    /** Returns the payload. A draft stops growing. */
    byte[] finish() {
        var known = payload;
        if (known == null) {
            known = ((Draft) receipt).finish();
            payload = known;
        }
        return known;
    }

    /** Returns the new queryable state after {@link #finish}, or null if it is unchanged or not needed. */
    @Nullable
    QueryableState queryableState() {
        return receipt.queryableState();
    }

    /** Returns the attachments after {@link #finish}. */
    Attachments attachments() {
        return Attachments.of(receipt);
    }

    void assignTo(EntryRun owner) {
        run = owner;
    }

    public void refuse(JournalException cause) {
        refusal = cause;
    }

    /** Completes the receipt. An exception from the receipt doesn't affect other entries. */
    public void complete() {
        var cause = refusal == null && run != null ? run.refusal() : refusal;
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
