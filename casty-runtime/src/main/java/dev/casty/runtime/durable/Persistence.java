package dev.casty.runtime.durable;

import dev.casty.StateException;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.host.Effect;
import dev.casty.spi.Restored;
import dev.casty.spi.StateType;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes one actor durable: it recovers the state, appends each handler's changes to the journal, and defers the
 * handler's effects until those changes are durable. The actor keeps processing messages in the meantime.
 *
 * <p>This class coordinates the steps. {@link StateReading} reads the journal, {@link StateWriter} writes it,
 * {@link KnownState} holds the state in memory, and {@link HeldEffects} holds the effects.
 *
 * <p>Confined to the actor's thread.
 */
public final class Persistence {
    private final PersistentActor actor;
    /** The actor's path, cached because the journal's lookups are faster with the same string instance. */
    private final String key;

    private final OpenJournal journal;
    private final JournalAppender appends;
    private final Snapshots snapshots;
    private final KnownState state;
    private final StateWriter writer;
    private final HeldEffects effects;
    /** Created on first use, because most actors register no callbacks. */
    private @Nullable FormerInstances formerInstances;

    /** The read that was started before the first turn; null once its result has been used. */
    private @Nullable StateReading reading;

    private boolean unreadable;
    /** Whether the last handler failed, so that the instance holds rolled-back changes. */
    private boolean undone;
    /** Whether the state will be deleted when the handler ends. */
    private boolean deleting;
    /** Whether the state was deleted without leaving a tombstone. */
    private boolean deleted;
    /** Whether the state has been loaded but not yet restored into an instance. */
    private boolean isUnused;
    /** Whether the running hook is the last one before passivation. */
    private boolean leaving;

    private boolean isAwaitedByStop;

    public Persistence(PersistentActor actor, OpenJournal journal, StateType<Object> type, Dispatcher dispatcher) {
        this.actor = actor;
        key = actor.path();
        this.journal = journal;
        var request = new SettleRequest(actor);
        appends = new JournalAppender(journal, dispatcher, request);
        snapshots = new Snapshots(key, journal, appends, dispatcher, request);
        state = new KnownState(actor, type);
        writer = new StateWriter(actor, key, journal, appends, snapshots);
        effects = new HeldEffects(key, journal, appends, request);
        EffectHolder.announce();
    }

    public KnownState state() {
        return state;
    }

    public HeldEffects effects() {
        return effects;
    }

    public FormerInstances formerInstances() {
        var known = formerInstances;
        if (known == null) {
            known = new FormerInstances(actor, state, this::discard);
            formerInstances = known;
        }
        return known;
    }

    // ---- recovery

    /** Starts reading the state before the actor's first turn, and runs the callback when the read has completed. */
    public void readAhead(Runnable whenRead) {
        var begun = new StateReading(journal, key);
        reading = begun;
        begun.whenDone(whenRead);
    }

    /** Restores the state into a new instance, and returns its behavior stack, bottom first. */
    public List<Restored<?>> recover(Object instance) {
        var known = loaded();
        undone = false;
        isUnused = false;
        return readably(() -> known.restore(instance));
    }

    /** Reads the state, unless a new instance can be restored from memory. */
    public void load() {
        loaded();
    }

    /** Whether the state has been read, and has been neither deleted nor invalidated by a failed write since. */
    public boolean isLoaded() {
        return state.memory() != null;
    }

    private StateMemory<Object> loaded() {
        var known = state.memory();
        if (known == null || !known.isWhole() && !isUnused) {
            known = readably(this::read);
            state.know(known);
            isUnused = true;
        }
        return known;
    }

    private <T> T readably(Supplier<T> reading) {
        try {
            var result = reading.get();
            unreadable = false;
            return result;
        } catch (StateException e) {
            unreadable = true;
            throw e;
        }
    }

    /** Whether the loaded state is a tombstone. */
    public boolean isTombstone() {
        var known = state.memory();
        return known != null && known.isDeleted();
    }

    /** Whether the journal has an entry for this actor, or is about to. */
    public boolean isStored() {
        return writer.isStored();
    }

    /** Whether the last recovery failed because of the state's content, so that a retry would fail too. */
    public boolean isUnreadable() {
        return unreadable;
    }

    private StateMemory<Object> read() {
        // Cancel before waiting. Otherwise a snapshot that finishes encoding now could be appended during the read.
        snapshots.forget();
        // Entries appended before a failure must get their receipts before the journal is read.
        appends.await();
        actor.refused(settle());
        var begun = reading == null ? new StateReading(journal, key) : reading;
        reading = null;
        var stored = begun.await(appends);
        var read = state.of(stored.entries());
        var previous = state.memory();
        if (previous != null) {
            read.keepPartsOf(previous); // no entry was rejected, so they are at least as new as the journal's
        }
        writer.goOnAfter(stored.entries());
        effects.forgetRefused();
        appends.goOnAfter(stored.sequence());
        return read;
    }

    // ---- handling

    /** Called when a handler or hook starts. */
    public void begin() {
        effects.begin();
    }

    /** Called when a handler or hook has returned normally. Appends its changes, which its effects then wait for. */
    public void end(Object instance) {
        if (deleting) {
            delete();
        } else {
            write(instance);
        }
        effects.end(state.memory() != null);
    }

    private void write(Object instance) {
        var known = state.memory();
        // The stop hook after a failed handler sees that handler's changes, which must not be written.
        if (known != null && !undone && state.isKept()) {
            writer.write(known, instance, effects);
            if (leaving) {
                writer.condense(known, instance);
            }
        }
        leaving = false;
    }

    private void delete() {
        deleting = false;
        var known = state.memory();
        deleted = known == null || !leaveTombstone(known);
        if (state.forget() && deleted) {
            writer.delete();
        }
        snapshots.forget();
        // Before the reply is released, so that its receiver finds the name free.
        actor.requestStop();
    }

    /** Returns false if there is nothing to keep. */
    private boolean leaveTombstone(StateMemory<Object> known) {
        var remains = actor.beforeDeletion();
        if (known.partsIfAny() == null && !remains.isPermanent()) {
            return false;
        }
        known.parts().accept();
        known.parts().delete(remains.isPermanent(), remains.recipe());
        if (known.parts().isExpiredTombstone()) {
            return false;
        }
        actor.beforeTombstone();
        writer.writeTombstone(known, state.isQueryable());
        return true;
    }

    /**
     * Writes the changes of the state's parts outside of a handler.
     *
     * @param instance the running instance, from which a snapshot can be taken if one is due; null if there is none
     * @param then released when the entry, and every entry before it, is durable
     */
    public void commit(@Nullable Object instance, @Nullable Effect then) {
        begin();
        if (then != null) {
            effects.hold(then);
        }
        var known = state.memory();
        if (known != null && (instance == null || undone || known.isDeleted())) {
            writer.writeParts(known);
        } else if (instance != null) {
            write(instance);
        }
        effects.end(known != null);
    }

    /** Deletes a tombstone that has nothing left to keep. The actor must stop afterwards. */
    public void removeTombstone() {
        state.forget();
        writer.delete();
        deleted = true;
    }

    /** Called when a handler or hook has failed. Discards its effects; its changes are discarded with the instance. */
    public void fail(Throwable cause) {
        undone = true;
        discard(cause);
        effects.endFailed();
    }

    private void discard(Throwable cause) {
        deleting = false;
        state.undo();
        effects.discard(cause);
    }

    /** Deletes the state and stops the actor if the running handler or hook returns normally. */
    public void deleteAtEnd() {
        deleting = true;
    }

    /** Whether the state was deleted without leaving a tombstone. */
    public boolean isDeleted() {
        return deleted;
    }

    /** Announces that the actor is passivated after its stop hook. A small state is then written as one snapshot. */
    public void leave() {
        leaving = true;
    }

    // ---- journal queries

    /** Returns the number of the last entry with a change, which keeps growing across restarts. */
    public long lastChange() {
        return appends.changed();
    }

    /** Whether the journal tracks wake times and reports the actors that are due. */
    public boolean wakesActors() {
        return journal.wakesActors();
    }

    /** Returns why this node no longer owns the state, or null if it still does. */
    public @Nullable JournalException lost() {
        return journal.lost(key);
    }

    /** Returns the journal generation in which the state was read; negative if the journal has none. */
    public long generation() {
        return journal.generation(key);
    }

    /** Returns the fencing token, or 0 if ownership of this state is not coordinated. */
    public long fencingToken() {
        try {
            return journal.fencingToken(key);
        } catch (JournalException e) {
            throw new IllegalStateException(key + " is now owned by another node: " + e.getMessage(), e);
        }
    }

    /** Lets a thread that awaits this actor's reply do the pending write. Returns whether to spin a bit longer. */
    public boolean help(BooleanSupplier done) {
        return journal.help(done);
    }

    // ---- settling

    /** Releases or rejects the waiting effects. Returns a write failure the first time it is seen, else null. */
    public @Nullable JournalException settle() {
        var cause = effects.settle();
        if (cause == null) {
            snapshots.write();
            return null;
        }
        return state.forget() ? cause : null;
    }

    /**
     * Called when the actor has stopped or been passivated. {@linkplain #settle Settles} the effects submitted so far;
     * later ones are handled by the threads that submit them.
     */
    public @Nullable JournalException stopped() {
        effects.stop();
        var cause = settle();
        // Otherwise a stale ref would keep the state in memory.
        state.forget();
        return cause;
    }

    /** Whether the actor may end because nothing awaits the journal. Otherwise it is notified of each receipt. */
    public boolean isSettled() {
        snapshots.forget();
        return effects.areSettled();
    }

    /** Whether the actor's stop is complete except for the acknowledgements of its last entries. */
    public boolean isAwaitedByStop() {
        return isAwaitedByStop;
    }

    public void setAwaitedByStop(boolean isAwaited) {
        isAwaitedByStop = isAwaited;
    }
}
