package dev.casty.runtime.durable;

import dev.casty.journal.JournalException;
import dev.casty.journal.QueryableState;
import dev.casty.journal.Receipt;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.durable.format.ChangeEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.readmodel.Attachments;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A journal entry that absorbs an actor's later changes until it is written, with the effects that wait only for it.
 */
final class CoalescedEntry implements EntryContent, Receipt {
    /** Limits coalescing, so that an actor that outruns the disk waits in the journal's bounded queue. */
    private static final int MAX_CHANGES = 32;
    /** A generous upper bound for the size of a coalesced entry. */
    private static final int MAX_BYTES = 4096;

    private final JournalAppender appender;
    private final long sequence;
    private volatile @Nullable ChangeEntry changes;
    /** The state after the last change. */
    private volatile @Nullable QueryableState queryableState;

    private volatile Attachments attachments;

    /** The name of the last change's message, for the entry's stamp. */
    private String message;

    private List<DeferredEffect> effects;
    private int size = 1;

    /**
     * Creates an entry for its first change.
     *
     * @param sequence the entry's number
     * @param changes null if the entry can't be coalesced, in which case this object is only its receipt
     */
    CoalescedEntry(
            JournalAppender appender,
            long sequence,
            @Nullable ChangeEntry changes,
            String message,
            @Nullable QueryableState queryableState,
            Attachments attachments,
            List<DeferredEffect> effects) {
        this.appender = appender;
        this.sequence = sequence;
        this.changes = changes;
        this.message = message;
        this.queryableState = queryableState;
        this.effects = effects;
        this.attachments = attachments;
    }

    /** Returns the changes so far, or null if no more can be added, for example because the entry is being written. */
    @Nullable
    ChangeEntry changes() {
        return changes;
    }

    /** Replaces the changes with a superset. Returns false if the entry is full or is already being written. */
    synchronized boolean coalesce(
            ChangeEntry merged,
            String newMessage,
            @Nullable QueryableState newState,
            Attachments attached,
            List<DeferredEffect> newEffects) {
        if (changes == null || size == MAX_CHANGES || !merged.isSmall()) {
            return false;
        }
        changes = merged;
        message = newMessage;
        queryableState = newState;
        attachments = attachments.then(attached);
        if (size == 1) {
            effects = new ArrayList<>(effects);
        }
        effects.addAll(newEffects);
        size++;
        return true;
    }

    @Override
    public boolean isDraft() {
        return true;
    }

    @Override
    public int maxBytes() {
        return MAX_BYTES;
    }

    @Override
    public synchronized byte[] finish() {
        var all = Objects.requireNonNull(changes, "changes");
        changes = null;
        return appender.stamp(all.payload(), message);
    }

    @Override
    public @Nullable QueryableState queryableState() {
        return queryableState;
    }

    @Override
    public Attachments attachments() {
        return attachments;
    }

    private synchronized List<DeferredEffect> close() {
        changes = null;
        var all = effects;
        effects = List.of();
        return all;
    }

    @Override
    public void safe() {
        appender.onDurable(this, sequence, close());
    }

    @Override
    public void failed(JournalException cause) {
        appender.onFailure(cause, close());
    }
}
