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
 * The entries of one actor on their way into the journal: what was appended, and what the journal has said of it. For the
 * actor's own thread; receipts come on any.
 */
final class JournalAppender {
    private static final long CHECK_NANOS = 100_000_000;

    private final OpenJournal journal;
    private final Dispatcher dispatcher;
    /** Called after a receipt that somebody expects. */
    private final Runnable answered;

    /** The number of the last entry that was appended. */
    private long last;
    /** The last change among them. Behind it there may be a snapshot. */
    private volatile long changed;
    /** How many of them the journal has said nothing of yet. Counted, because a journal that closes may not keep their order. */
    private final AtomicInteger unanswered = new AtomicInteger();
    /** The last entry that is safe, and all before it. */
    private volatile long safe;

    private volatile @Nullable JournalException failure;
    /** Whether to be told of receipts that bring no failure. */
    private volatile boolean expecting;

    private volatile @Nullable Thread waiter;
    /** The last entry, if others may join it. */
    private @Nullable JointEntry latest;

    JournalAppender(OpenJournal journal, Dispatcher dispatcher, Runnable answered) {
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.answered = answered;
    }

    /**
     * Hands an entry to the journal.
     *
     * @param effects what waits for this entry alone; released by whoever brings the receipt, who need not wake the actor
     *     for it first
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

    /** As {@link #append(String, Entry.Kind, byte[], List)}, of changes that later ones may {@link #join}. */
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

    /** Made here, where the actor pays for it, and not by the journal's thread, which all actors share. */
    private @Nullable QueryableState queryableState(@Nullable Supplier<QueryableState> state) {
        return state != null && journal.keepsQueryableStates() ? state.get() : null;
    }

    /** The changes that the next ones may join; null if there are none. */
    @Nullable
    ChangeEntry waiting() {
        return latest == null ? null : latest.changes();
    }

    /** What comes next is an entry of its own. */
    void endJoining() {
        latest = null;
    }

    /** Puts changes in the place of those that are {@link #waiting}, which they contain. False if it is too late for that. */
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
            // Not before: what the actor's own thread releases comes behind them.
            safe = sequence;
            received();
        }
    }

    void failed(JournalException cause, List<Effect> effects) {
        var first = failure == null ? cause : failure;
        failure = first;
        // Of what comes behind a refused entry a journal says no more than that. Who has lost the state says what
        // became of each.
        var why = cause instanceof StateLostException ? cause : first;
        try {
            effects.forEach(each -> each.refuse(EffectQueue.UNWRITTEN, why));
        } finally {
            received();
        }
    }

    /** What was appended counts no more, nor what was read. */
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
        // After the receipt is seen: who begins to expect it looks for it afterwards. One of the two sees the other.
        if (expecting || failure != null) {
            answered.run();
        }
    }

    /**
     * Whether to be told of each receipt from now on, or only of failures: to have a turn for what nobody waits for is half of
     * the work. Who begins to expect one has to look whether it has come.
     */
    void expect(boolean receipts) {
        if (expecting != receipts) {
            expecting = receipts;
        }
    }

    /** The number of the last change that was appended: what effects wait for. It grows from run to run. Any thread. */
    long changed() {
        return changed;
    }

    /** The last entry that is safe, and all before it. Any thread. */
    long safe() {
        return safe;
    }

    /** Why an entry was refused, if one was: so are all after it. Any thread. */
    @Nullable
    JournalException failure() {
        return failure;
    }

    /** Whether the journal has said of each entry what became of it. */
    boolean areAnswered() {
        return unanswered.get() == 0;
    }

    /** Waits for that. Not ended by an interrupt: the journal answers within the time of a write. The flag stays up. */
    void await() {
        waiter = Thread.currentThread();
        parkUntil(this::areAnswered);
        waiter = null;
    }

    /** Waits until the journal has read, in the same way: in a simulated cluster others have to run for that. */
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

    /** Goes on behind the last entry that the journal has, when all are answered. What was refused is forgotten. */
    void goOnAfter(long sequence) {
        last = sequence;
        latest = null;
        safe = sequence;
        failure = null;
        changed = sequence;
    }
}
