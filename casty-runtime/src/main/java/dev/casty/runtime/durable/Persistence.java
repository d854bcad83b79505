package dev.casty.runtime.durable;

import dev.casty.StateException;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.EffectHolder;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.durable.fields.InitialCollections;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.readmodel.StoredCopies;
import dev.casty.runtime.storage.request.RequestStore;
import dev.casty.spi.Restored;
import dev.casty.spi.StateType;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes one actor durable: it recovers the state, appends each handler's changes to the journal, and defers the
 * handler's effects until those changes are durable. The actor keeps processing messages in the meantime.
 *
 * <p>This class coordinates the steps. {@link StateRecovery} reads the journal, {@link StateWriter} writes it,
 * {@link LoadedState} holds the state in memory, and {@link DeferredEffects} holds the effects.
 *
 * <p>Confined to the actor's thread.
 */
public final class Persistence {
    private final PersistentActor actor;
    /** The actor's path, cached because the journal's lookups are faster with the same string instance. */
    private final String key;

    private final OpenJournal journal;
    private final JournalAppender appender;
    private final SnapshotWriter snapshots;
    private final LoadedState state;
    private final StateWriter writer;
    private final DeferredEffects effects;
    private final StateRecovery recovery;

    /** Null if the journal has no table of requests. */
    private final @Nullable RequestLookups lookups;

    /** Created on first use, because most actors register no callbacks. */
    private @Nullable StaleInstanceGuard staleInstanceGuard;

    /** Whether the instance may hold rolled-back changes, as it does after a failed handler. */
    private boolean rolledBack;

    /** Whether that rollback was of a transaction. */
    private boolean isAborted;
    /** Whether the state will be deleted when the handler ends. */
    private boolean deleting;
    /** Whether the state was deleted without leaving a tombstone. */
    private boolean deleted;
    /** Whether the running hook is the last one before passivation. */
    private boolean passivating;

    private boolean stopping;

    /** Whether the running handler, or the next commit, records the refusal of a message. */
    private boolean isRefusal;

    private boolean isAwaitedByStop;

    /** The erasure with which the running handler ends, or null. */
    private @Nullable Rewrite erasure;

    private volatile boolean wasErased;

    /** Whether the next commit must replace all earlier entries. */
    private boolean needsSnapshot;

    public Persistence(
            PersistentActor actor,
            OpenJournal journal,
            StateType<Object> type,
            Dispatcher dispatcher,
            @Nullable RequestStore requests) {
        this.actor = actor;
        key = actor.path();
        this.journal = journal;
        var request = new SettleRequest(actor);
        var turns = ReadModels.tenureOf(journal);
        var tenure = turns == null ? null : new TenureGuard(turns, key, journal, dispatcher);
        appender = new JournalAppender(journal, dispatcher, request, tenure);
        snapshots = new SnapshotWriter(key, journal, appender, dispatcher, request);
        state = new LoadedState(actor, type);
        writer = new StateWriter(actor, key, journal, appender, snapshots);
        effects = new DeferredEffects(key, journal, appender, request);
        lookups = requests == null ? null : new RequestLookups(requests, actor.storedPath(), appender);
        recovery = new StateRecovery(actor, key, journal, appender, snapshots, state, writer, effects, lookups, tenure);

        EffectHolder.enable();
    }

    public LoadedState state() {
        return state;
    }

    public DeferredEffects effects() {
        return effects;
    }

    public StateRecovery recovery() {
        return recovery;
    }

    /** Returns null if the journal has no table of requests. Thread-safe. */
    public @Nullable RequestLookups lookups() {
        return lookups;
    }

    public StaleInstanceGuard staleInstanceGuard() {
        var current = staleInstanceGuard;
        if (current == null) {
            current = new StaleInstanceGuard(actor, state, this::discard);
            staleInstanceGuard = current;
        }
        return current;
    }

    // ---- recovery

    /** See {@link InitialCollections#forRecovery}. */
    public Object instanceToRecover(InitialCollections.InstanceFactory<Object> factory) throws Throwable {
        var created = factory.create();
        boolean needsCheck = InitialCollections.areUnknown(state.type(), created)
                && recovery.load().namesClass();
        return needsCheck ? InitialCollections.forRecovery(state.type(), created, factory) : created;
    }

    /** Restores the state into a new instance, and returns its behavior stack, bottom first. */
    public List<Restored<?>> recover(Object instance) {
        var current = recovery.load();
        rolledBack = false;
        isAborted = false;
        var behaviors = recovery.restore(current, instance);
        if (actor.rollsBackInPlace(instance)) {
            current.keepBaselines(instance);
        }
        if (!exists()) {
            snapshots.countInitialValues(() -> current.encodeAll(instance, List.of()));
        }
        return behaviors;
    }

    /** Whether the state has been read, and has been neither deleted nor invalidated by a failed write since. */
    public boolean isLoaded() {
        return state.tracker() != null;
    }

    /** Whether the loaded state is a tombstone. */
    public boolean isTombstone() {
        var current = state.tracker();
        return current != null && current.isDeleted();
    }

    /** Whether the journal has an entry for this actor, or is about to. */
    public boolean isStored() {
        return writer.isStored();
    }

    /** Whether the actor has a state of its own, rather than a tombstone or the cluster's record of its spec. */
    public boolean exists() {
        var current = state.tracker();
        return current != null && current.namesClass() && !current.isDeleted();
    }

    // ---- handling

    /** Called when a handler or hook starts. */
    public void begin() {
        effects.begin();
    }

    /** Called when a handler or hook has returned normally. Appends its changes, which its effects then wait for. */
    public void end(Object instance) {
        appendChanges(instance);
        endWithoutChanges();
    }

    /** Like {@link #end}, but passes the entries to a stage, and leaves the handler open until their outcome is known. */
    public void stageChanges(Object instance, Consumer<Commit> stage) {
        appender.divert(stage, () -> appendChanges(instance));
    }

    /** Passes the entries that a task appends outside of a handler to a stage. */
    public void stage(Runnable task, Consumer<Commit> stage) {
        appender.divert(stage, task);
    }

    /**
     * Makes a note durable in the middle of a handler, without the changes that the handler has made so far.
     *
     * @param note changes the given parts in a way that no rollback undoes
     * @throws JournalException if the entry is rejected
     */
    public void writeAhead(Consumer<StateParts> note) {
        var current = Objects.requireNonNull(state.tracker(), "state");
        var alone = new StateParts();
        note.accept(alone);
        note.accept(current.parts());
        writer.writeAhead(current, alone);
        awaitWrites();
    }

    /** Ends a handler that has no changes left to append. */
    public void endWithoutChanges() {
        effects.end(state.tracker() != null);
    }

    private void appendChanges(Object instance) {
        var rewrite = takeErasure();
        if (deleting) {
            delete(rewrite);
        } else if (rewrite != null) {
            erase(rewrite, instance);
        } else {
            write(instance);
        }
        isRefusal = false;
    }

    private @Nullable Rewrite takeErasure() {
        var rewrite = rolledBack || state.tracker() == null ? null : erasure;
        erasure = null;
        if (rewrite != null) {
            rewrite.prepare();
            wasErased = true;
        }
        return rewrite;
    }

    private void erase(Rewrite rewrite, @Nullable Object instance) {
        writer.erase(Objects.requireNonNull(state.tracker(), "state"), instance, rewrite);
    }

    private void write(Object instance) {
        var current = state.tracker();
        // The stop hook after a failed handler sees that handler's changes, which must not be written.
        if (current != null && !rolledBack && state.hasDurableState()) {
            writer.write(current, instance, effects, avoidsCreation());
            if (passivating && !recovery.isInDoubt()) {
                writer.compact(current, instance);
            }
            if (stopping) {
                writer.dropUnneededMarker(current, instance);
            }
        }
        passivating = false;
        stopping = false;
    }

    /**
     * Notes that the running handler, or the next commit, records the refusal of a message. If nothing else changes, a
     * keyed actor without a state keeps that record as a tombstone, which expires.
     */
    public void refused() {
        isRefusal = true;
    }

    private boolean avoidsCreation() {
        return isRefusal && !exists() && actor.existsOnlyByState();
    }

    private void delete(@Nullable Rewrite rewrite) {
        deleting = false;
        var current = state.tracker();
        if (current != null) {
            current.unlist();
        }
        deleted = current == null || !leaveTombstone(current, rewrite);
        if (state.unload() && deleted && current != null) {
            writer.delete(current.takeAttachments());
        }
        snapshots.reset();
        // Before the reply is released, so that its receiver finds the name free.
        actor.requestStop();
    }

    /** Returns false if there is nothing to keep. */
    private boolean leaveTombstone(StateTracker<Object> current, @Nullable Rewrite rewrite) {
        var tombstoneData = actor.beforeDeletion();
        if (current.partsIfAny() == null && !tombstoneData.isPermanent()) {
            return false;
        }
        current.parts().accept();
        current.parts().delete(tombstoneData.isPermanent(), tombstoneData.storedSpec());
        if (rewrite != null) {
            rewrite.apply();
        }
        if (current.parts().isExpiredTombstone()) {
            return false;
        }
        actor.beforeTombstone();
        writer.writeTombstone(current, state.isQueryable() || rewrite != null);
        return true;
    }

    /**
     * Writes the changes of the state's parts outside of a handler.
     *
     * @param instance the running instance, from which a snapshot can be taken if one is due; null if there is none
     * @param then released when the entry, and every entry before it, is durable
     */
    public void commit(@Nullable Object instance, @Nullable DeferredEffect then) {
        begin();
        if (then != null) {
            effects.hold(then);
        }
        var current = state.tracker();
        var rewrite = takeErasure();
        boolean hasFields = current != null && instance != null && !rolledBack && exists();
        boolean replaces = needsSnapshot && (hasFields || isTombstone());
        needsSnapshot = false;
        if (rewrite != null && (hasFields || isTombstone())) {
            erase(rewrite, hasFields ? instance : null);
        } else if (current != null && replaces) {
            writer.writeSnapshot(current, hasFields ? instance : null);
        } else if (current != null && (instance == null || rolledBack || current.isDeleted())) {
            if (avoidsCreation()) {
                writer.writeAsTombstone(current);
            } else if (isStored() || isRefusal) {
                writer.writeParts(current);
            }
        } else if (instance != null) {
            write(instance);
        }
        isRefusal = false;
        effects.end(current != null);
    }

    /** Deletes a tombstone that has nothing left to keep. The actor must stop afterwards. */
    public void removeTombstone() {
        state.unload();
        writer.delete(Attachments.NONE);
        deleted = true;
    }

    /** Called when a handler or hook has failed. Discards its effects; its changes are discarded with the instance. */
    public void fail(Throwable cause) {
        rolledBack = true;
        discard(cause);
        effects.endFailed();
    }

    /** Like {@link #fail}, for the handlers of a transaction. */
    public void abort(Throwable cause) {
        isAborted = true;
        fail(cause);
    }

    /**
     * Discards the effects of a stop hook that has seen rolled-back fields. Its changes are discarded too, so a message that pays out
     * a field would create money.
     *
     * @param afterAnyFailure false to do so only after a transaction
     */
    public void discardIfRolledBack(boolean afterAnyFailure) {
        if (discardsEffects(afterAnyFailure)) {
            // A reply that another thread sends during the hook fails too, and its caller must see a rejected write.
            discard(Objects.requireNonNullElseGet(
                    appender.failure(),
                    () -> new IllegalStateException("the hook has seen fields that were rolled back")));
        }
    }

    /** Whether {@link #discardIfRolledBack} will discard the running hook's effects. */
    public boolean discardsEffects(boolean afterAnyFailure) {
        return rolledBack && (afterAnyFailure || isAborted);
    }

    /**
     * Rolls back what the running handler has done so far, and keeps the instance. The handler may go on to make new
     * changes, which are committed as usual.
     *
     * @param isSuperseded selects the effects that are dropped without being refused
     * @param replaceBehaviors gets the recreated behavior stack, if the handler has changed it
     * @return whether the handler had changed a field or the behavior stack
     * @throws StateException if the fields can't be restored, in which case the handler must fail
     */
    public boolean rollBackInPlace(
            Throwable cause, Predicate<DeferredEffect> isSuperseded, Consumer<List<Restored<?>>> replaceBehaviors) {
        var current = Objects.requireNonNull(state.tracker(), "state");
        boolean hadChanged = current.rollBack(actor.instance(), actor.behaviors(), replaceBehaviors);
        discardChanges();
        effects.discardAndContinue(cause, isSuperseded, hadChanged);
        return hadChanged;
    }

    /** Stops writing the instance's fields, because its last hook might copy rolled-back changes into them. */
    public void abandonInstance() {
        rolledBack = true;
    }

    private void discard(Throwable cause) {
        discardChanges();
        effects.discard(cause);
    }

    private void discardChanges() {
        erasure = null;
        deleting = false;
        isRefusal = false;
        state.rollBack();
    }

    /** Deletes the state and stops the actor if the running handler or hook returns normally. */
    public void deleteAtEnd() {
        deleting = true;
    }

    /** Whether {@link #deleteAtEnd} has been called. */
    public boolean isDeleting() {
        return deleting;
    }

    /** Erases the storage if the running handler or hook returns normally, or else with the next {@link #commit}. */
    public void eraseAtEnd(Rewrite rewrite) {
        erasure = rewrite;
    }

    /** Whether this activation has begun an erasure. Thread-safe. */
    public boolean wasErased() {
        return wasErased;
    }

    /** Makes the next {@link #commit} write a snapshot, if it has an instance or the state is a tombstone. */
    public void snapshotAtEnd() {
        needsSnapshot = true;
    }

    /**
     * Blocks until all entries so far are durable.
     *
     * @throws JournalException if one has been rejected
     */
    public void awaitWrites() {
        appender.await();
        var failure = appender.failure();
        if (failure != null) {
            throw failure;
        }
    }

    /** Whether the state was deleted without leaving a tombstone. */
    public boolean isDeleted() {
        return deleted;
    }

    /** Announces that the actor is passivated after its stop hook. A small state is then written as one snapshot. */
    public void beforePassivation() {
        passivating = true;
    }

    /** Called before the stop hook, whose write is the last one that can include a snapshot. */
    public void beforeStopHook(boolean hadEffects) {
        if (hadEffects && isTombstone()) {
            commit(null, null); // outcomes that were written with the hook's change would begin an incarnation
        }
        stopping = true;
    }

    // ---- journal queries

    /** Returns the number of the last entry with a change, which keeps growing across restarts. */
    public long lastChange() {
        return appender.lastChange();
    }

    /** Returns the size of the largest entry that the journal takes. */
    public int maxEntryBytes() {
        return journal.maxPayloadBytes(key);
    }

    /** Returns the approximate size of the state's journal entries. */
    public long storedBytes() {
        return snapshots.storedBytes();
    }

    /** Starts estimating the state's heap, which only the memory budget needs. */
    public void estimateHeap() {
        snapshots.estimateHeap(state.type());
    }

    /** Returns the estimated heap of the state, or 0 before {@link #estimateHeap}. */
    public long heapBytes() {
        return snapshots.heapBytes();
    }

    /** See {@link PersistentActor#storedCopies}. */
    public @Nullable StoredCopies storedCopies() {
        return actor.storedCopies();
    }

    /** Whether the journal tracks wake times and reports the actors that are due. */
    public boolean wakesActors() {
        return journal.wakesActors();
    }

    public Ownership ownership() {
        return new Ownership(journal, key);
    }

    /** Lets a thread that awaits this actor's reply do the pending write. Returns whether to spin a bit longer. */
    public boolean helpWrite(BooleanSupplier done) {
        return journal.help(done);
    }

    // ---- settling

    /** Releases or rejects the waiting effects. Returns a write failure the first time it is seen, else null. */
    public @Nullable JournalException settle() {
        return recovery.settle();
    }

    /**
     * Called when the actor has stopped or been passivated. {@linkplain #settle Settles} the effects submitted so far;
     * later ones are handled by the threads that submit them.
     */
    public @Nullable JournalException stopped() {
        effects.stop();
        var cause = settle();
        // Otherwise a stale ref would keep the state in memory.
        state.unload();
        return cause;
    }

    /** Whether the actor may end because nothing awaits the journal. Otherwise it is notified of each receipt. */
    public boolean isSettled() {
        snapshots.reset();
        return effects.isSettled();
    }

    /** Whether the actor's stop is complete except for the acknowledgements of its last entries. */
    public boolean isAwaitedByStop() {
        return isAwaitedByStop;
    }

    public void setAwaitedByStop(boolean isAwaited) {
        isAwaitedByStop = isAwaited;
    }
}
