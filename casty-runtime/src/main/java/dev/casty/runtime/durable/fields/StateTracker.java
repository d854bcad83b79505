package dev.casty.runtime.durable.fields;

import dev.casty.Behavior;
import dev.casty.StateException;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.journal.QueryableState;
import dev.casty.runtime.durable.format.ChangeEntry;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.PartChanges;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.tracked.compared.FieldContents;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.spi.Restored;
import dev.casty.spi.StateType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between an actor's fields and journal entries, whose format {@link EntryWriter} describes. Confined to the
 * actor's thread.
 *
 * <p>This class is the entry point. {@link StateLoader} parses the stored entries, {@link ChangeDetector} encodes what
 * each handler changes, and {@link StateSnapshots} encodes the whole state. They share a {@link TrackedState}.
 *
 * @param <A> the actor's class
 */
public final class StateTracker<A> {
    private final TrackedState<A> state;

    /** Null once an instance has been restored. */
    private @Nullable StateLoader<A> loader;

    public StateTracker(StateType<A> type, Surroundings surroundings) {
        state = new TrackedState<>(type, surroundings);
        loader = new StateLoader<>(state);
    }

    private ChangeDetector<A> detector() {
        return new ChangeDetector<>(state);
    }

    /** Estimates the heap that change detection and the table of requests take. */
    public long heapBytes() {
        return state.fields.heapBytes()
                + (state.parts != null && state.parts.hasRequests()
                        ? state.parts.requests().heapBytes()
                        : 0);
    }

    // ---- recovery

    /**
     * Loads a journal entry. Entries must be loaded oldest first, and before an instance is restored. A snapshot may be
     * followed by changes in the same entry, which are loaded as if they were separate entries.
     */
    public void load(byte[] entry) {
        Objects.requireNonNull(loader, "loader").load(entry);
    }

    /** Whether every field has an encoded copy here. If not, restoring another instance must reread the journal. */
    public boolean isSelfContained() {
        return presentTrackers().allMatch(FieldTracker::isSelfContained);
    }

    private Stream<FieldTracker<A>> presentTrackers() {
        return IntStream.range(0, state.fields.size())
                .mapToObj(state.fields::ifPresent)
                .filter(Objects::nonNull);
    }

    /** Restores the state into a new instance and starts tracking it. Returns its behavior stack, bottom first. */
    public List<Restored<?>> restore(A actor) {
        if (loader != null) {
            loader.finish();
            loader = null;
        }
        initialValues().restore(actor);
        var reverts = Arrays.equals(state.behaviors, TrackedState.NO_BEHAVIORS)
                ? List.<Runnable>of()
                : state.fields.stream().map(each -> each.revertToLoaded(actor)).toList();
        state.fields.forEach(each -> each.restore(actor));
        state.fields.resetRecorder();
        var stack = state.readBehaviors(actor, state.behaviors, state.storedBehaviorSignature);
        // Undo the side effects of the behaviors' constructors, which were persisted when they first ran.
        reverts.forEach(Runnable::run);
        state.fields.resetRecorder();
        boolean hasStoredFields = !isDeleted() && state.fields.stream().anyMatch(FieldTracker::isStored);
        state.hasUnstoredValue =
                hasStoredFields && state.fields.stream().anyMatch(each -> !each.isStored() && !each.isZero(actor));
        if (state.row != null) {
            state.row.restored(actor, hasStoredFields);
        }
        return stack;
    }

    /** Returns the numbers of the fields that the restored state lacks, if an activation would store them at once. */
    public List<Integer> unstoredFields() {
        return state.hasUnstoredValue
                ? state.fields.stream()
                        .filter(each -> !each.isStored())
                        .map(each -> each.field)
                        .toList()
                : List.of();
    }

    public InitialValues<A> initialValues() {
        return new InitialValues<>(state);
    }

    /** Describes the stored values that the class lacks, and that snapshots keep. */
    public List<String> unknownValues() {
        return state.unknown.describe(state.type);
    }

    /** Returns the names of the fields whose stored values are kept because reverting doesn't restore them. */
    public List<String> originalFields() {
        return state.reversion == null ? List.of() : state.reversion.originals().toList();
    }

    /** Returns the loaded fields in the class's version, by name. Only for a state that has been loaded but not restored. */
    public Map<String, byte[]> migratedFields() {
        return Objects.requireNonNull(state.migration, "migration").migratedValues();
    }

    /**
     * Tries the migrations of a state that has been loaded but not restored, and the inverses that would write it.
     *
     * @return the fields that a migration takes, but that the state lacks
     * @throws StateException if a migration fails, or a stored value doesn't survive being migrated and reverted
     */
    public List<String> checkMigration() {
        var stored = Objects.requireNonNull(state.migration, "migration");
        var lacking = List.copyOf(stored.migratedTo(state.type.version()).lacking());
        RevertLoss.requireNone(state.type, stored);
        return lacking;
    }

    /** Recreates a behavior for the given instance. */
    public Restored<?> recreate(A actor, Behavior behavior) {
        return state.readBehaviors(actor, state.encodeBehaviors(List.of(behavior)), state.type.behaviorSignature())
                .getFirst();
    }

    // ---- changes

    /**
     * Returns the changes since the last call and makes them the new baseline, or returns null if there are none.
     *
     * @param stack the behavior stack, bottom first
     * @param pending an earlier entry that may not have been written yet; the changes are coalesced with it if possible
     * @throws CodecException if a value can't be encoded, in which case the baseline is unchanged
     */
    public @Nullable ChangeEntry changes(A actor, List<Behavior> stack, @Nullable ChangeEntry pending) {
        return changes(actor, stack, pending, false);
    }

    /** With {@code ignoresReceipts}, new deduplication marks and stored replies alone don't count as a change. */
    public @Nullable ChangeEntry changes(
            A actor, List<Behavior> stack, @Nullable ChangeEntry pending, boolean ignoresReceipts) {
        var changes = detector().changes(actor, stack, pending, ignoresReceipts);
        state.fields.dropUnneeded();
        return changes;
    }

    /**
     * Wraps the new collections that nothing else can reach, before the next handler can share them.
     *
     * @param message the message whose handler has just returned, or null if other code may have assigned the fields
     */
    public void wrapAssigned(A actor, @Nullable Object message) {
        for (int field = 0; field < state.fields.size(); field++) {
            if (state.fields.unlessStillNull(field, actor) instanceof CollectionTracker<A> tracker) {
                tracker.collection.wrapAssigned(actor, message);
            }
        }
        state.fields.resetRecorder();
    }

    /** Whether a field or the behavior stack differs from the baseline, which stays. */
    public boolean hasChangedFields(A actor, List<Behavior> stack) {
        return changedField(actor) != null || state.encodeIfChanged(stack) != null;
    }

    /** See {@link UncommittedChanges#encode}. */
    public byte @Nullable [] encodeUncommitted(A actor, List<Behavior> stack) {
        return new UncommittedChanges<>(state).encode(actor, stack);
    }

    /** Whether the order of a field's elements in the journal is irrelevant. */
    public boolean isUnordered(String name) {
        int field = state.type.numberOf(name);
        return field >= 0 && state.fields.get(field) instanceof CollectionTracker<A> tracker && tracker.isUnordered();
    }

    /** Names the first field that has changed, or returns null. */
    public @Nullable String changedField(A actor) {
        for (int field = 0; field < state.fields.size(); field++) {
            var tracker = state.fields.unlessStillNull(field, actor);
            if (tracker != null && tracker.change(actor) != null) {
                return tracker.label();
            }
        }
        return null;
    }

    /** Names the field with this number. */
    public String labelOf(int field) {
        return state.fields.get(field).label();
    }

    /** Names the part that has changed, if no field has. */
    public String changedPart() {
        var changes = state.parts == null ? null : state.parts.changes(state.encoder);
        if (changes == null || !changes.needsEntry()) {
            return "the behavior";
        } else if (changes.values()[EntryWriter.partIndex(EntryWriter.REMINDERS)] != null) {
            return "the reminders";
        }
        return "the deliveries, calls or events";
    }

    public boolean hasChangedParts() {
        var changes = state.parts == null ? null : state.parts.changes(state.encoder);
        return changes != null && changes.needsEntry();
    }

    /** Offers a state that has just changed for an audit. */
    public void audit(StateAudits audits, A actor, List<Behavior> stack) {
        audits.afterChange(state, actor, stack);
    }

    /** Re-encodes the last handler's changes as a separate entry, after coalescing has failed. */
    public ChangeEntry withoutPending(ChangeEntry coalesced) {
        var own = coalesced.own();
        return new ChangeEntry(own, own, state.encode(own), coalesced.queryable());
    }

    /** Returns an entry with the changes of the parts alone, or null if there are none. Needs no instance. */
    public byte @Nullable [] partChanges(boolean hasType) {
        var changes = parts().changes(state.encoder);
        if (changes == null || changes.count() == 0) {
            return null;
        }
        parts().accept();
        return state.encodeParts(hasType, changes);
    }

    /** Returns an entry with the changes of some other parts, and with the wake time of this state. */
    public byte[] encodeChanges(StateParts other, boolean hasType) {
        var changes = Objects.requireNonNull(other.changes(state.encoder), "changes");
        return state.encodeParts(hasType, new PartChanges(changes.values(), parts().wakeMillis(), true));
    }

    /** Prepares for {@link #rollBack}. The instance must have no undetected changes. */
    public void keepBaselines(A actor) {
        state.baselines = new FieldBaselines<>(state, actor);
    }

    public boolean hasBaselines() {
        return state.baselines != null;
    }

    /** See {@link ChangeDetector#tryToRestore}. */
    public boolean tryToRestore(List<Behavior> stack, List<Restored<?>> committed) {
        return detector().tryToRestore(stack, committed);
    }

    /**
     * Sets the fields back to their values after the last handler, and returns whether the state had changed.
     *
     * @param stack the current behavior stack, bottom first
     * @param beforeRestore gets the number of each field that has changed
     * @param replaceStack gets the recreated behaviors, if the given ones can't be restored in place
     */
    public boolean rollBack(
            A actor, List<Behavior> stack, IntConsumer beforeRestore, Consumer<List<Restored<?>>> replaceStack) {
        return detector().rollBack(actor, stack, beforeRestore, replaceStack);
    }

    // ---- what is committed with an entry

    /** Returns the rows that the entry which is about to be appended must commit. */
    public Attachments takeAttachments() {
        var events = state.parts != null && state.parts.hasEvents()
                ? state.parts.events().takeRecords()
                : List.<LogRecord>of();
        var requests = state.parts == null ? List.<RequestRow>of() : state.parts.takeRequestRows();
        if (state.row != null && state.row.isUnwritten()) {
            return state.row.take(events, requests);
        }
        return events.isEmpty() && requests.isEmpty()
                ? Attachments.NONE
                : new Attachments(null, events, requests, false);
    }

    /** See {@link ViewRowTracker#rewrite}. */
    public void rewriteRow(A actor) {
        if (state.row != null) {
            state.row.rewrite(actor);
        }
    }

    /** See {@link ViewRowTracker#unlist}. */
    public void unlist() {
        if (state.row != null) {
            state.row.unlist();
        }
    }

    /** Returns the source of the state for SQL queries, or null if the class is not queryable. */
    public @Nullable Supplier<QueryableState> queryable(A actor) {
        return state.queryable(actor);
    }

    // ---- parts

    /** Returns the parts, creating them if necessary. */
    public StateParts parts() {
        return state.parts();
    }

    public @Nullable StateParts partsIfAny() {
        return state.parts;
    }

    /** Takes over the parts of another tracker of the same state, whose parts are newer. */
    public void keepPartsOf(StateTracker<A> other) {
        state.parts = other.state.parts;
    }

    /** Whether an entry names the actor's class, as its first change and every snapshot do. */
    public boolean namesClass() {
        return state.namesClass;
    }

    /** Whether the entries are a tombstone. */
    public boolean isDeleted() {
        return state.isDeleted();
    }

    public byte[] encode(Consumer<Packer> writing) {
        return state.encoder.encode(writing);
    }

    // ---- the whole state

    /** Whether the next entry must be a snapshot, because fields have changed that are stored in another form. */
    public boolean needsSnapshot() {
        return state.isMigrated()
                || state.isUnknownUnwritten
                || (state.reversion != null && state.reversion.isUnwritten());
    }

    /** Records that a snapshot of the migrated state is being written. */
    public void migrationWritten() {
        state.migration = null;
    }

    /**
     * Captures a snapshot of the state, which must have no undetected changes. The returned supplier encodes it, and
     * may run on any thread while the actor continues.
     */
    public Supplier<byte[]> snapshot(A actor) {
        return new StateSnapshots<>(state).capture(actor);
    }

    /** Returns the snapshot of a deleted state. */
    public byte[] tombstone() {
        return state.encodeParts(true, parts().snapshot(state.encoder));
    }

    /**
     * Prepares for an erasure, which also covers stored values that the instance doesn't have. A snapshot must follow.
     *
     * @throws StateException if the instance has lost a record with an unknown component that is not sensitive
     */
    public void eraseUnknown(A actor, List<Behavior> stack) {
        state.unknown = state.unknown.erased(
                name -> name.equals(EntryWriter.BEHAVIORS)
                        ? state.encodeBehaviors(stack)
                        : state.fields
                                .get(state.type.numberOf(name))
                                .encodeFully(actor)
                                .value(),
                state.type);
        if (state.reversion != null) {
            state.reversion.eraseOriginals(state.fields, actor, state.unknown);
        }
    }

    /**
     * Copies the fields of one instance to another. Skips a {@code @LoadState} method, which expects a new instance.
     */
    public void copy(A from, A to) {
        if (state.type.numberOf(StateType.CUSTOM) < 0) {
            for (int field = 0; field < state.fields.size(); field++) {
                state.type.read(
                        to,
                        field,
                        state.encoder.reader(
                                state.fields.get(field).encodeFully(from).value()));
            }
        }
    }

    /** Encodes the fields and behaviors of any instance, or returns null if that fails. */
    public byte @Nullable [] encodeAll(A actor, List<Behavior> stack) {
        return new StateSnapshots<>(state).encodeAll(actor, stack);
    }

    /** Visits the collections and maps in a field of any instance, at every depth. */
    public void forEachCollection(A actor, int field, Consumer<Object> visitor) {
        var outermost = state.type.isCollection(field)
                ? FieldContents.of(state.type, actor, field).collection()
                : null;
        if (outermost != null) {
            visitor.accept(outermost);
        }
        state.fields.get(field).forEachNestedCollection(actor, visitor);
    }
}
