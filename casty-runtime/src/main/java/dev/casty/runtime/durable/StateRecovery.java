package dev.casty.runtime.durable;

import dev.casty.StateException;
import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.durable.layout.AmbiguousStateException;
import dev.casty.runtime.storage.tenure.TenureGuard;
import dev.casty.spi.Restored;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one actor's {@link LoadedState} equal to the journal's. It reads the state at the activation, and again after the journal has
 * rejected an entry or another process has written one. Confined to the actor's thread.
 */
public final class StateRecovery {
    private final JournalAppender appender;
    private final SnapshotWriter snapshots;
    private final LoadedState state;
    private final StateWriter writer;
    private final DeferredEffects effects;
    private final @Nullable RequestLookups lookups;

    /** Null unless processes take turns at the journal. */
    private final @Nullable TenureGuard tenure;

    /** The read that was started before the first turn; null once its result has been used. */
    private @Nullable StateRead pendingRead;

    private boolean unreadable;
    private boolean hasFailedWrite;
    /** Whether the state has been loaded but not yet restored into an instance. */
    private boolean isUnused;

    StateRecovery(
            JournalAppender appender,
            SnapshotWriter snapshots,
            LoadedState state,
            StateWriter writer,
            DeferredEffects effects,
            @Nullable RequestLookups lookups,
            @Nullable TenureGuard tenure) {
        this.appender = appender;
        this.snapshots = snapshots;
        this.state = state;
        this.writer = writer;
        this.effects = effects;
        this.lookups = lookups;
        this.tenure = tenure;
    }

    // ---- reading

    /** Starts reading the state before the actor's first turn, and runs the callback when the read has completed. */
    public void prefetch(StateLocks locks, Runnable whenRead) {
        if (lookups != null) {
            lookups.reset();
        }
        Runnable read = () -> locks.whenUnlocked(appender.key, () -> {
            var started = startRead();
            pendingRead = started;
            started.whenDone(whenRead);
        });
        if (tenure == null) {
            read.run();
        } else {
            tenure.request(read);
        }
    }

    private StateRead startRead() {
        if (tenure != null) {
            tenure.validated(tenure.tenure.current());
        }
        return new StateRead(appender);
    }

    /** Reads the state, unless a new instance can be restored from memory. */
    public StateTracker<Object> load() {
        var current = state.tracker();
        if (current == null || (!current.isSelfContained() && !isUnused)) {
            current = recoveryStep(this::read);
            state.set(current);
            isUnused = true;
        }
        return current;
    }

    /** Restores the loaded state into a new instance, and returns its behavior stack, bottom first. */
    List<Restored<?>> restore(StateTracker<Object> loaded, Object instance) {
        isUnused = false;
        return recoveryStep(() -> loaded.restore(instance));
    }

    private <T> T recoveryStep(Supplier<T> step) {
        try {
            var result = step.get();
            unreadable = false;
            return result;
        } catch (StateException | AmbiguousStateException e) {
            unreadable = true;
            throw e;
        }
    }

    /** Whether the last recovery failed because of the state's content, so that a retry would fail too. */
    public boolean isUnreadable() {
        return unreadable;
    }

    private StateTracker<Object> read() {
        // Cancel before waiting. Otherwise a snapshot that finishes encoding now could be appended during the read.
        snapshots.reset();
        // Entries appended before a failure must get their receipts before the journal is read.
        appender.await();
        appender.actor().writeRejected(settle());
        boolean isFirst = pendingRead != null;
        var started = pendingRead == null ? startRead() : pendingRead;
        pendingRead = null;
        var stored = started.await();
        var read = state.decode(stored.entries());
        var previous = state.tracker();
        if (previous != null) {
            read.keepPartsOf(previous); // no entry was rejected, so they are at least as new as the journal's
        }
        resumeAfter(stored, isFirst);
        return read;
    }

    private void resumeAfter(Stored stored, boolean isFirst) {
        writer.resumeAfter(stored.entries());
        effects.invalidateRejected();
        appender.resumeAfter(stored.sequence());
        if (lookups != null && !isFirst) {
            lookups.reset();
        }
        hasFailedWrite = false;
    }

    // ---- failed writes

    /** See {@link Persistence#settle}. */
    @Nullable
    JournalException settle() {
        var cause = effects.settle();
        if (cause == null) {
            if (tenure == null || tenure.mayAct()) {
                snapshots.writeIfEncoded();
            }
            return null;
        }
        hasFailedWrite = true;
        return state.unload() ? cause : null;
    }

    /** Whether the journal has rejected an entry since the state was last read. */
    public boolean hasFailedWrite() {
        return hasFailedWrite;
    }

    // ---- taking turns with another process

    /** Returns null unless processes take turns at the journal. */
    public @Nullable TenureGuard guard() {
        return tenure;
    }

    /**
     * Compares the state with the journal, and unloads it if another process has changed it. Blocks.
     *
     * @param instance a running instance that may stay if only the parts have changed, which are then replaced; or null
     * @return false if it has unloaded the state
     * @throws JournalException if the journal can't be read, or has rejected an entry
     */
    public boolean revalidate(@Nullable Object instance) {
        pendingRead = null;
        var current = state.tracker();
        if (current == null) {
            return true;
        }
        appender.await();
        // Effects whose changes are durable belong to the state that is about to be checked.
        var failure = settle();
        if (failure != null) {
            throw failure;
        }
        var stored = new StateRead(appender).await();
        return stored.sequence() == appender.lastAppended()
                || (instance != null && replaceParts(current, instance, stored))
                || !unload();
    }

    private boolean replaceParts(StateTracker<Object> current, Object instance, Stored stored) {
        long count = stored.sequence() - appender.lastAppended();
        try {
            if (current.isDeleted()
                    || current.needsSnapshot()
                    || current.hasChangedFields(instance, appender.actor().behaviors())
                    || !OtherWriter.hasKeptFields(stored.entries(), count, current, instance)) {
                return false;
            }
            current.keepPartsOf(state.decode(stored.entries()));
        } catch (RuntimeException _) { // from a codec; the restart reports it if it matters
            return false;
        }
        snapshots.reset();
        resumeAfter(stored, false);
        return true;
    }

    /** Drops the state, so that nothing more is written from it. Returns false if it wasn't loaded. */
    public boolean unload() {
        snapshots.reset();
        return state.unload();
    }

    /** Like {@link #isAsStored}, without blocking. */
    public CompletableFuture<Boolean> checkAsStored() {
        long last = appender.lastAppended();
        return appender.journal.readAsync(appender.key).thenApply(stored -> stored.sequence() == last);
    }

    /** Whether the journal has no entry that another process has written. Blocks, and requires that no entry is in flight. */
    public boolean isAsStored() {
        return new StateRead(appender).await().sequence() == appender.lastAppended();
    }

    /** Whether another process may have changed the state since it was last compared with the journal. */
    public boolean isInDoubt() {
        return tenure != null && tenure.isInDoubt();
    }

    /** Returns the tenure in which the state was last current, or {@code otherwise} if the journal has none. */
    public long tenureOr(long otherwise) {
        return tenure == null ? otherwise : tenure.validIn();
    }
}
