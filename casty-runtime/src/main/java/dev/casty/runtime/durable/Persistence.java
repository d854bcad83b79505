package dev.casty.runtime.durable;

import dev.casty.StateException;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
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
import dev.casty.runtime.storage.tenure.TenureGuard;
import dev.casty.spi.Restored;
import dev.casty.spi.SagaActor;
import dev.casty.spi.StateType;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes one actor durable: it recovers the state, appends each handler's changes to the journal, and defers the
 * handler's effects until those changes are durable. The actor keeps processing messages in the meantime.
 *
 * <p>A {@link Turn} decides when to write, and this class decides what. {@link StateRecovery} reads the journal, {@link StateWriter} writes it,
 * {@link LoadedState} holds the state in memory, and {@link DeferredEffects} holds the effects.
 *
 * <p>Confined to the actor's thread.
 */
public final class Persistence {
    private final PersistentActor actor;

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

    /** Whether the state was deleted without leaving a tombstone. */
    private boolean deleted;

    private volatile boolean wasErased;

    public Persistence(
            PersistentActor actor,
            OpenJournal journal,
            StateType<Object> type,
            Dispatcher dispatcher,
            @Nullable RequestStore requests) {
        this.actor = actor;
        var key = actor.path();
        var shared = ReadModels.of(journal).tenure();
        var tenure = shared == null ? null : new TenureGuard(shared, key);
        appender = new JournalAppender(actor, key, journal, dispatcher, tenure);
        snapshots = new SnapshotWriter(appender);
        state = new LoadedState(actor, type);
        writer = new StateWriter(appender, snapshots);
        effects = new DeferredEffects(appender);
        lookups = requests == null ? null : new RequestLookups(requests, actor.storedPath(), appender);
        recovery = new StateRecovery(appender, snapshots, state, writer, effects, lookups, tenure);
        EffectHolder.enable();
    }

    public LoadedState state() {
        return state;
    }

    public OpenJournal journal() {
        return appender.journal;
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
        if (staleInstanceGuard == null) {
            staleInstanceGuard = new StaleInstanceGuard(actor, state);
        }
        return staleInstanceGuard;
    }

    /**
     * Runs a hook {@linkplain StaleInstanceGuard#ignoring whose changes no reply depends on}, without creating a guard.
     * When a node leaves, a new guard in each long-lived actor would survive every young collection.
     */
    public void runUnwatched(Runnable hook) {
        if (staleInstanceGuard == null) {
            hook.run();
        } else {
            staleInstanceGuard.ignoring(hook);
        }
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
    List<Restored<?>> recover(Object instance) {
        var current = recovery.load();
        deleted = false;
        var behaviors = recovery.restore(current, instance);
        if (actor.rollsBackInPlace()) {
            current.keepBaselines(instance);
        }
        if (!exists()) {
            snapshots.countInitialValues(() -> current.encodeAll(instance, List.of()));
        }
        return behaviors;
    }

    /**
     * Reads the state again, and gives a used instance the initial values of a new one, so that it can be recovered.
     *
     * @return false if another process has changed the state, in which case the instance is left alone
     */
    public boolean resetFields(Object instance, InitialCollections.InstanceFactory<Object> factory) throws Throwable {
        long expected = appender.lastDurable();
        var current = recovery.load();
        if (appender.lastAppended() == expected) {
            IntStream.range(0, state.type().size()).forEach(this::beforeRestore);
            current.copy(factory.create(), instance);
        }
        return appender.lastAppended() == expected;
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

    // ---- writing

    /** Passes the entries that a task appends to a stage instead of the journal. */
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

    /**
     * Appends the changes of a handler or hook.
     *
     * @param instance null if its fields must not be written
     */
    void append(@Nullable Object instance, Intents intents) {
        var current = state.tracker();
        var rewrite = prepareErasure(intents);
        if (intents.deletes) {
            delete(rewrite);
        } else if (rewrite != null) {
            erase(rewrite, instance);
        } else if (current != null && instance != null && state.hasDurableState()) {
            writer.write(current, instance, effects, avoidsCreation(intents));
            if (!exists() && effects.hasHeld()) {
                keepInitialValues(current, instance);
            }
        }
    }

    /** A reply or a message of an actor without a state may reveal initial values that would differ next time. */
    private void keepInitialValues(StateTracker<Object> current, Object instance) {
        var values = current.initialValues();
        if (!actor.hasVaryingValues(values)) {
            return;
        } else if (!actor.existsOnlyByState()) {
            values.store();
            writer.write(current, instance, effects, false);
        } else if (values.note(instance, actor.wallMillis(), actor.retentionMillis())) {
            writer.writeAsTombstone(current);
        }
    }

    /** Like {@link #append}, for changes of the parts that were made outside of a handler. */
    void appendBookkeeping(@Nullable Object instance, Intents intents) {
        var current = state.tracker();
        if (current == null) {
            return;
        }
        var rewrite = prepareErasure(intents);
        boolean hasFields = instance != null && exists();
        boolean canReplace = hasFields || isTombstone();
        if (rewrite != null && canReplace) {
            erase(rewrite, hasFields ? instance : null);
        } else if (intents.needsSnapshot && canReplace) {
            writer.writeSnapshot(current, hasFields ? instance : null);
        } else if (instance != null && !current.isDeleted()) {
            if (state.hasDurableState()) {
                writer.write(current, instance, effects, avoidsCreation(intents));
            }
        } else if (avoidsCreation(intents)) {
            writer.writeAsTombstone(current);
        } else if (isStored() || intents.recordsRefusal) {
            writer.writeParts(current);
        }
    }

    private @Nullable Rewrite prepareErasure(Intents intents) {
        var rewrite = isLoaded() ? intents.erasure : null;
        if (rewrite != null) {
            rewrite.prepare();
            wasErased = true;
        }
        return rewrite;
    }

    private void erase(Rewrite rewrite, @Nullable Object instance) {
        writer.erase(Objects.requireNonNull(state.tracker(), "state"), instance, rewrite);
    }

    /** Turns a small state into one entry, before a passivation. */
    void compact(Object instance) {
        var current = state.tracker();
        if (current != null && state.hasDurableState()) {
            writer.compact(current, instance);
        }
    }

    private boolean avoidsCreation(Intents intents) {
        return intents.recordsRefusal && !exists() && actor.existsOnlyByState();
    }

    private void delete(@Nullable Rewrite rewrite) {
        var current = state.tracker();
        if (current != null) {
            current.unlist();
        }
        deleted = current == null || !leaveTombstone(current, rewrite);
        if (state.unload() && deleted && current != null) {
            writer.delete(current.takeAttachments());
        }
        snapshots.reset();
    }

    /** Returns false if there is nothing to keep. */
    private boolean leaveTombstone(StateTracker<Object> current, @Nullable Rewrite rewrite) {
        var tombstoneData = actor.beforeDeletion();
        if (current.partsIfAny() == null && !tombstoneData.isPermanent()) {
            return false;
        }
        current.parts().forgetInitialValues();
        current.parts().accept();
        current.parts().delete(tombstoneData.isPermanent(), tombstoneData.storedSpec());
        current.parts().limitReplies(appender.maxTombstoneReplyBytes());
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

    /** Deletes a tombstone that has nothing left to keep. The actor must stop afterwards. */
    public void removeTombstone() {
        state.unload();
        writer.delete(Attachments.NONE);
        deleted = true;
    }

    /** See {@link StateTracker#wrapAssigned}. A saga's message may run any of its steps. */
    void wrapAssigned(@Nullable Object message) {
        var current = state.tracker();
        if (current != null) {
            var instance = actor.instance();
            current.wrapAssigned(instance, instance instanceof SagaActor ? null : message);
        }
    }

    boolean hasChanges() {
        return hasChangedParts() || hasChangedFields();
    }

    private boolean hasChangedFields() {
        var current = state.tracker();
        return current != null && current.hasChangedFields(actor.instance(), actor.behaviors());
    }

    /** Names the first field that the running handler has changed, or returns null. */
    @Nullable
    String changedField() {
        var current = state.tracker();
        return current == null ? null : current.changedField(actor.instance());
    }

    /** Names what the running handler has changed apart from the fields. */
    String changedPart() {
        var current = state.tracker();
        return current == null ? "the state" : current.changedPart();
    }

    boolean hasChangedParts() {
        var current = state.tracker();
        return current != null && current.hasChangedParts();
    }

    boolean canRestoreFields() {
        var current = state.tracker();
        return current != null && current.hasBaselines();
    }

    /**
     * Sets the fields and the parts back to the last commit, and returns whether a field or the behavior stack had changed.
     *
     * @param replaceBehaviors gets the recreated behavior stack, if the current one can't be restored in place
     * @param changedFields gets the label of each field that had changed
     * @throws StateException if the fields can't be restored
     */
    boolean restoreFields(Consumer<List<Restored<?>>> replaceBehaviors, Consumer<String> changedFields) {
        var current = Objects.requireNonNull(state.tracker(), "state");
        IntConsumer onChanged = field -> {
            changedFields.accept(current.labelOf(field));
            beforeRestore(field);
        };
        boolean hadChanged = current.rollBack(actor.instance(), actor.behaviors(), onChanged, replaceBehaviors);
        state.rollBack();
        return hadChanged;
    }

    private void beforeRestore(int field) {
        if (staleInstanceGuard != null) {
            staleInstanceGuard.beforeRestore(field);
        }
    }

    /** Returns why an entry was rejected, or null. */
    @Nullable
    JournalException writeFailure() {
        return appender.failure();
    }

    /** Whether this activation has begun an erasure. Thread-safe. */
    public boolean wasErased() {
        return wasErased;
    }

    /**
     * Blocks until all entries so far are durable.
     *
     * @throws JournalException if one has been rejected
     */
    public void awaitWrites() {
        appender.awaitDurable();
    }

    /** Blocks until the entries that the journal has got have an outcome. */
    public void awaitReceipts(int stagedEntries) {
        appender.awaitAllBut(stagedEntries);
    }

    /** Whether the state was deleted without leaving a tombstone. */
    public boolean isDeleted() {
        return deleted;
    }

    // ---- journal queries

    /** Returns the number of the last entry with a change, which keeps growing across restarts. */
    public long lastChange() {
        return appender.lastChange();
    }

    /** Returns the size of the largest entry that the journal takes. */
    public int maxEntryBytes() {
        return appender.maxEntryBytes();
    }

    /** Returns the approximate size of the state's journal entries. */
    public long storedBytes() {
        return snapshots.storedBytes();
    }

    /** Starts estimating the state's heap, which only the memory budget needs. */
    public void estimateHeap() {
        snapshots.estimateHeap(state.type());
    }

    /** Returns the estimated heap of the state, which includes its values only after {@link #estimateHeap}. */
    public long heapBytes() {
        var current = state.tracker();
        return snapshots.heapBytes() + (current == null ? 0 : current.heapBytes());
    }

    /** See {@link PersistentActor#storedCopies}. */
    public @Nullable StoredCopies storedCopies() {
        return actor.storedCopies();
    }

    /** Whether the journal tracks wake times and reports the actors that are due. */
    public boolean wakesActors() {
        return journal().wakesActors();
    }

    public Ownership ownership() {
        return new Ownership(journal(), appender.key);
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
}
