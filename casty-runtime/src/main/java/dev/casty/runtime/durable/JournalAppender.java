package dev.casty.runtime.durable;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.QueryableState;
import dev.casty.journal.Stored;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.StateLostException;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.durable.format.ChangeEntry;
import dev.casty.runtime.durable.format.EntryStamp;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.tenure.TenureGuard;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Appends one actor's entries to the journal, and tracks which of them are durable or have failed. Confined to the
 * actor's thread, except for receipts, which arrive on any thread.
 */
final class JournalAppender {
    private static final long CHECK_NANOS = 100_000_000;
    /** A larger entry gets no stamp, which would mean copying it. */
    private static final int MAX_STAMPED_BYTES = 1 << 20;

    private static final VarHandle OUTSTANDING_RECEIPTS;
    private static final VarHandle IS_SETTLE_REQUESTED;

    static {
        try {
            var lookup = MethodHandles.lookup();
            OUTSTANDING_RECEIPTS = lookup.findVarHandle(JournalAppender.class, "outstandingReceipts", int.class);
            IS_SETTLE_REQUESTED = lookup.findVarHandle(JournalAppender.class, "isSettleRequested", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The actor's key, cached because the journal's lookups are faster with the same string instance. */
    final String key;

    final OpenJournal journal;
    final Dispatcher dispatcher;
    private final PersistentActor actor;
    private final @Nullable TenureGuard tenure;
    private volatile boolean isSettleRequested;

    /** The number of the last appended entry. */
    private long lastAppended;
    /** The number of the last appended change. A snapshot may follow it. */
    private volatile long lastChange;
    /** The number of outstanding receipts. They are counted because a closing journal may send them out of order. */
    private volatile int outstandingReceipts;
    /** All entries up to this number are durable. */
    private volatile long lastDurable;

    private volatile @Nullable JournalException failure;
    /** Whether successful receipts are reported too. */
    private volatile boolean notifiesOfReceipts;

    private volatile @Nullable Thread waiter;
    /**
     * The last entry, if it may still be coalesced. Its receipt clears the field without synchronization, so that an
     * idle actor doesn't retain it. If that clears a newer entry instead, the next change merely starts another one.
     */
    private @Nullable CoalescedEntry latest;

    private @Nullable Consumer<Commit> stage;

    JournalAppender(
            PersistentActor actor,
            String key,
            OpenJournal journal,
            Dispatcher dispatcher,
            @Nullable TenureGuard tenure) {
        this.key = key;
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.actor = actor;
        this.tenure = tenure;
    }

    void append(Entry.Kind kind, byte[] payload, Attachments attached) {
        append(kind, payload, null, attached, List.of());
    }

    /** Appends a snapshot that is itself a change, so that later effects wait for it. */
    void replace(
            byte[] snapshot,
            @Nullable Supplier<QueryableState> state,
            Attachments attached,
            List<DeferredEffect> effects) {
        append(Entry.Kind.SNAPSHOT, snapshot, queryableState(state), attached, effects);
        lastChange = lastAppended;
    }

    void append(
            Entry.Kind kind,
            byte[] payload,
            @Nullable QueryableState state,
            Attachments attached,
            List<DeferredEffect> effects) {
        latest = null;
        var entry = newEntry(null, null, Attachments.NONE, effects);
        boolean isStamped = kind != Entry.Kind.DELETION
                && payload.length <= Math.min(MAX_STAMPED_BYTES, maxEntryBytes() - EntryStamp.MAX_BYTES);
        var stamped = isStamped ? stamp(payload, actor.messageName()) : payload;
        commit(kind, new EntryContent.Sealed(stamped, state, attached), entry);
        if (kind != Entry.Kind.SNAPSHOT) {
            lastChange = lastAppended;
        }
    }

    /**
     * Appends changes that later ones may be {@linkplain #coalesce coalesced} with.
     *
     * @param effects the effects that wait only for this entry. The thread that delivers the receipt releases them, without
     *     having to wake the actor
     */
    void append(ChangeEntry changes, Attachments attached, List<DeferredEffect> effects) {
        var state = queryableState(changes.queryable());
        if (!changes.isSmall()) {
            append(Entry.Kind.CHANGE, changes.payload(), state, attached, effects);
            return;
        }
        var entry = newEntry(changes, state, attached, effects);
        latest = entry;
        commit(Entry.Kind.CHANGE, entry, entry);
        lastChange = lastAppended;
    }

    /** The entries of a lost state have outcomes of their own, which their fencing tokens decide. */
    private boolean isOutdated() {
        return tenure == null
                ? failure != null && !(failure instanceof StateLostException)
                : failure != null || tenure.isBusyElsewhere();
    }

    private void commit(Entry.Kind kind, EntryContent content, CoalescedEntry receipt) {
        var commit = Commit.of(new CommitEntry(null, key, lastAppended, kind, content, this::isOutdated), receipt);
        if (stage == null) {
            commit.submitTo(journal);
        } else {
            stage.accept(commit.sealed());
        }
    }

    /** Passes the entries that a task appends to the stage instead of the journal. The stage must complete their receipts. */
    void divert(Consumer<Commit> to, Runnable task) {
        // Otherwise this part of the transaction could be committed with an earlier entry, and without the others.
        latest = null;
        stage = to;
        try {
            task.run();
        } finally {
            stage = null;
        }
    }

    PersistentActor actor() {
        return actor;
    }

    /** Returns the size of the largest entry that the journal takes. */
    int maxEntryBytes() {
        return journal.maxPayloadBytes(key);
    }

    /**
     * Returns the size of the replies to {@code once} requests that a new tombstone keeps. The rest of an entry is left
     * for the ids, the pending effects and the first state of the next incarnation.
     */
    long maxTombstoneReplyBytes() {
        return Math.max(RequestTable.MIN_TOMBSTONE_REPLY_BYTES, isStaging() ? 0 : maxEntryBytes() / 4);
    }

    /** Whether entries go to a transaction, which must fit into a message or into a batch of a file journal. */
    boolean isStaging() {
        return stage != null;
    }

    /** Thread-safe, so that coalesced changes are stamped only once, when they are written. */
    byte[] stamp(byte[] payload, String message) {
        return new EntryStamp(actor.wallMillis(), message).appendTo(payload);
    }

    private CoalescedEntry newEntry(
            @Nullable ChangeEntry changes,
            @Nullable QueryableState state,
            Attachments attached,
            List<DeferredEffect> effects) {
        OUTSTANDING_RECEIPTS.getAndAdd(this, 1);
        return new CoalescedEntry(this, ++lastAppended, changes, actor.messageName(), state, attached, effects);
    }

    /** Computes the state on the actor's thread, rather than on the journal's, which all actors share. */
    private @Nullable QueryableState queryableState(@Nullable Supplier<QueryableState> state) {
        return state != null && journal.keepsQueryableStates() ? state.get() : null;
    }

    /** Returns the pending changes that the next ones may be coalesced with, or null. */
    @Nullable
    ChangeEntry pendingChanges() {
        var entry = latest;
        return entry == null ? null : entry.changes();
    }

    /** Makes the next change start a new entry. */
    void stopCoalescing() {
        latest = null;
    }

    /** Replaces the {@linkplain #pendingChanges pending} changes with a superset. Returns false if it is too late. */
    boolean coalesce(ChangeEntry merged, Attachments attached, List<DeferredEffect> effects) {
        var entry = latest;
        return entry != null
                && entry.changes() != null
                && entry.coalesce(merged, actor.messageName(), queryableState(merged.queryable()), attached, effects);
    }

    // ---- receipts, on any thread

    void onDurable(CoalescedEntry entry, long sequence, List<DeferredEffect> effects) {
        if (latest == entry) {
            latest = null;
        }
        try {
            effects.forEach(DeferredEffect::releaseOrRefuse);
        } finally {
            // Published last, so that effects released on the actor's thread can't overtake these.
            lastDurable = sequence;
            received();
        }
    }

    void onFailure(JournalException cause, List<DeferredEffect> effects) {
        var first = failure == null ? cause : failure;
        failure = first;
        // Entries after a rejected one fail with a generic error, so report the first cause. A lost state is the
        // exception: the journal then reports each entry's own outcome.
        var reported = cause instanceof StateLostException ? cause : first;
        try {
            effects.forEach(each -> each.refuse(EffectQueue.WRITE_FAILED, reported));
        } finally {
            received();
        }
    }

    /** Records that the state is lost, which invalidates everything that was read or appended. */
    void onStateLost(JournalException cause) {
        if (failure == null) {
            failure = cause;
        }
        requestSettling();
    }

    private void received() {
        OUTSTANDING_RECEIPTS.getAndAdd(this, -1);
        var thread = waiter;
        if (thread != null) {
            dispatcher.unpark(thread);
        }
        // Read the flag after publishing the receipt. The actor does the reverse, so one side sees the other.
        if (notifiesOfReceipts || failure != null) {
            requestSettling();
        }
    }

    /** Asks the actor to process its receipts, unless it has been asked since it last did. */
    void requestSettling() {
        if (IS_SETTLE_REQUESTED.compareAndSet(this, false, true)) {
            actor.settleSoon();
        }
    }

    void beginSettling() {
        isSettleRequested = false;
    }

    /**
     * Sets whether every receipt is reported, or only failures. An extra turn for a receipt that nothing waits for
     * would double the actor's work. After enabling this, the caller must check whether the receipt has already
     * arrived.
     */
    void notifyOfReceipts(boolean receipts) {
        if (notifiesOfReceipts != receipts) {
            notifiesOfReceipts = receipts;
        }
    }

    long lastAppended() {
        return lastAppended;
    }

    /** Returns the number of the last appended change, which keeps growing across restarts. Thread-safe. */
    long lastChange() {
        return lastChange;
    }

    /** Returns the number up to which all entries are durable. Thread-safe. */
    long lastDurable() {
        return lastDurable;
    }

    /** Returns why an entry was rejected, or null. All later entries are rejected too. Thread-safe. */
    @Nullable
    JournalException failure() {
        return failure;
    }

    /** Whether every appended entry has its receipt. */
    boolean hasAllReceipts() {
        return outstandingReceipts == 0;
    }

    /** Blocks uninterruptibly until every entry has its receipt, which takes no longer than a write. */
    void await() {
        awaitAllBut(0);
    }

    /** Like {@link #await()}, and throws if an entry has been rejected. */
    void awaitDurable() {
        await();
        var cause = failure;
        if (cause != null) {
            throw cause;
        }
    }

    void awaitAllBut(int lastEntries) {
        waiter = Thread.currentThread();
        parkUntil(() -> outstandingReceipts <= lastEntries);
        waiter = null;
    }

    /** Blocks until a read completes. It parks through the dispatcher, so that a simulation can run other tasks. */
    void await(CompletableFuture<Stored> read) {
        var thread = Thread.currentThread();
        var _ = read.whenComplete((stored, failure) -> dispatcher.unpark(thread));
        parkUntil(read::isDone);
    }

    private void parkUntil(BooleanSupplier done) {
        boolean interrupted = false;
        while (!done.getAsBoolean()) {
            interrupted |= Thread.interrupted();
            dispatcher.park(CHECK_NANOS);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Resumes numbering after the journal's last entry, and clears any failure. All receipts must have arrived. */
    void resumeAfter(long sequence) {
        lastAppended = sequence;
        latest = null;
        lastDurable = sequence;
        failure = null;
        lastChange = sequence;
    }
}
