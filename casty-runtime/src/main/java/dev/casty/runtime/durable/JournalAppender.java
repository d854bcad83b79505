package dev.casty.runtime.durable;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.QueryableState;
import dev.casty.journal.Stored;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.host.Effect;
import dev.casty.runtime.host.StateLostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Appends one actor's entries to the journal, and tracks which of them are durable or have failed. Confined to the
 * actor's thread, except for receipts, which arrive on any thread.
 */
final class JournalAppender {
    private static final long CHECK_NANOS = 100_000_000;

    private final OpenJournal journal;
    private final Dispatcher dispatcher;
    /** Called after a failure, and after each receipt while notifications are enabled. */
    private final Runnable answered;

    /** The number of the last appended entry. */
    private long last;
    /** The number of the last appended change. A snapshot may follow it. */
    private volatile long changed;
    /** The number of outstanding receipts. They are counted because a closing journal may send them out of order. */
    private final AtomicInteger unanswered = new AtomicInteger();
    /** All entries up to this number are durable. */
    private volatile long safe;

    private volatile @Nullable JournalException failure;
    /** Whether successful receipts are reported too. */
    private volatile boolean expecting;

    private volatile @Nullable Thread waiter;
    /** The last entry, if it may still be coalesced. */
    private @Nullable JointEntry latest;

    JournalAppender(OpenJournal journal, Dispatcher dispatcher, Runnable answered) {
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.answered = answered;
    }

    /**
     * Appends an entry.
     *
     * @param effects the effects that wait only for this entry. The thread that delivers the receipt releases them,
     *     without having to wake the actor
     */
    void append(String path, Entry.Kind kind, byte[] payload, List<Effect> effects) {
        append(path, kind, payload, null, effects);
    }

    /** Appends a snapshot that is itself a change, so that later effects wait for it. */
    void replace(String path, byte[] snapshot, @Nullable Supplier<QueryableState> state) {
        append(path, Entry.Kind.SNAPSHOT, snapshot, queryableState(state), List.of());
        changed = last;
    }

    private void append(
            String path, Entry.Kind kind, byte[] payload, @Nullable QueryableState state, List<Effect> effects) {
        latest = null;
        var entry = begin(null, state, effects);
        journal.append(path, last, kind, payload, entry);
        if (kind != Entry.Kind.SNAPSHOT) {
            changed = last;
        }
    }

    /** Appends changes that later ones may be {@linkplain #join coalesced} with. */
    void append(String path, ChangeEntry changes, List<Effect> effects) {
        var state = queryableState(changes.queryable());
        if (!changes.isSmall()) {
            append(path, Entry.Kind.CHANGE, changes.payload(), state, effects);
            return;
        }
        var entry = begin(changes, state, effects);
        latest = entry;
        journal.append(path, last, entry);
        changed = last;
    }

    private JointEntry begin(@Nullable ChangeEntry changes, @Nullable QueryableState state, List<Effect> effects) {
        unanswered.incrementAndGet();
        return new JointEntry(this, ++last, changes, state, effects);
    }

    /** Computes the state on the actor's thread, rather than on the journal's, which all actors share. */
    private @Nullable QueryableState queryableState(@Nullable Supplier<QueryableState> state) {
        return state != null && journal.keepsQueryableStates() ? state.get() : null;
    }

    /** Returns the pending changes that the next ones may be coalesced with, or null. */
    @Nullable
    ChangeEntry waiting() {
        return latest == null ? null : latest.changes();
    }

    /** Makes the next change start a new entry. */
    void endJoining() {
        latest = null;
    }

    /** Replaces the {@linkplain #waiting pending} changes with a superset. Returns false if it is too late. */
    boolean join(ChangeEntry joint, List<Effect> effects) {
        return latest != null
                && latest.changes() != null
                && latest.join(joint, queryableState(joint.queryable()), effects);
    }

    // ---- receipts, on any thread

    void safe(long sequence, List<Effect> effects) {
        try {
            effects.forEach(Effect::releaseOrRefuse);
        } finally {
            // Published last, so that effects released on the actor's thread can't overtake these.
            safe = sequence;
            received();
        }
    }

    void failed(JournalException cause, List<Effect> effects) {
        var first = failure == null ? cause : failure;
        failure = first;
        // Entries after a rejected one fail with a generic error, so report the first cause. A lost state is the
        // exception: the journal then reports each entry's own outcome.
        var why = cause instanceof StateLostException ? cause : first;
        try {
            effects.forEach(each -> each.refuse(EffectQueue.UNWRITTEN, why));
        } finally {
            received();
        }
    }

    /** Records that the state is lost, which invalidates everything that was read or appended. */
    void lose(JournalException cause) {
        if (failure == null) {
            failure = cause;
        }
        answered.run();
    }

    private void received() {
        unanswered.decrementAndGet();
        var thread = waiter;
        if (thread != null) {
            dispatcher.unpark(thread);
        }
        // Read the flag after publishing the receipt. expect()'s callers do the reverse, so one side sees the other.
        if (expecting || failure != null) {
            answered.run();
        }
    }

    /**
     * Sets whether every receipt is reported, or only failures. An extra turn for a receipt that nothing waits for
     * would double the actor's work. After enabling this, the caller must check whether the receipt has already
     * arrived.
     */
    void expect(boolean receipts) {
        if (expecting != receipts) {
            expecting = receipts;
        }
    }

    /** Returns the number of the last appended change, which keeps growing across restarts. Thread-safe. */
    long changed() {
        return changed;
    }

    /** Returns the number up to which all entries are durable. Thread-safe. */
    long safe() {
        return safe;
    }

    /** Returns why an entry was rejected, or null. All later entries are rejected too. Thread-safe. */
    @Nullable
    JournalException failure() {
        return failure;
    }

    /** Whether every appended entry has its receipt. */
    boolean areAnswered() {
        return unanswered.get() == 0;
    }

    /** Blocks uninterruptibly until every entry has its receipt, which takes no longer than a write. */
    void await() {
        waiter = Thread.currentThread();
        parkUntil(this::areAnswered);
        waiter = null;
    }

    /** Blocks until a read completes. It parks through the dispatcher, so that a simulation can run other tasks. */
    void await(CompletableFuture<Stored> read) {
        var thread = Thread.currentThread();
        var unused = read.whenComplete((stored, failure) -> dispatcher.unpark(thread));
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
    void goOnAfter(long sequence) {
        last = sequence;
        latest = null;
        safe = sequence;
        failure = null;
        changed = sequence;
    }
}
