package dev.casty.runtime.durable.fields;

import dev.casty.codec.Packer;
import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.tracked.EditRecorder;
import dev.casty.runtime.durable.tracked.OrderMarks;
import dev.casty.runtime.durable.tracked.TrackedCollection;
import dev.casty.runtime.durable.tracked.compared.Difference;
import dev.casty.runtime.durable.tracked.compared.Elements;
import dev.casty.runtime.durable.tracked.compared.FieldContents;
import dev.casty.runtime.durable.tracked.compared.PrivateCollections;
import dev.casty.runtime.durable.tracked.field.CollectionField;
import dev.casty.runtime.durable.tracked.watched.ElementEncoder;
import dev.casty.spi.StateType;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects the changes to a collection field, so that only the changed elements are written. It uses the cheapest of
 * three methods that can't miss a change:
 *
 * <ol>
 *   <li>A wrapper logs the edits, if the field has kept its wrapper and all elements are immutable. This needs no copy.
 *   <li>A small collection is encoded, and compared with its last {@link #encoding} like any other mutable value.
 *   <li>Otherwise the elements are compared with a shallow copy, the {@link #baseline}.
 * </ol>
 *
 * <p>The whole collection is written the first time, when its type or its ordering changes, and when much of it has
 * changed.
 */
final class CollectionTracker<A> extends MutableValueTracker<A> {

    /** Up to this size, writing the whole collection is about as cheap as finding the edits. */
    private static final int MAX_SMALL_BYTES = 512;

    /** How many changes keep the baseline after the log was insufficient, which is likely to happen again. */
    private static final short RETAINED_CHANGES = 256;

    /** The measured size of the objects that follow a collection, including its wrapper. */
    private static final int COLLECTION_BYTES = 128;

    final CollectionField<A> collection;

    private @Nullable Elements baseline;
    private short retainedChanges;

    /** The comparison behind the change that was detected last, until that is accepted. */
    private @Nullable Comparison pending;

    /** Created on first use. */
    private @Nullable ElementEncoder elements;

    /** Whether the journal has other bytes or another order than the baseline, so that edits might not apply. */
    private boolean differsFromJournal;

    /** Whether the journal has edits that apply only to encoded elements, so that a wrapper's edits can't follow. */
    private boolean needsRawReplay;

    private boolean hasOwnEdits;
    private boolean hasOrderMark;
    private boolean isSortedByRecovery;
    private boolean isOrderedByRecovery;
    private boolean refillsInPlace;

    private record Comparison(FieldChange change, Elements next, int mutations) {}

    CollectionTracker(StateType<A> type, int field, StateEncoder encoder, EditRecorder recorder) {
        super(type, field, encoder);
        collection = new CollectionField<>(type, field, recorder);
    }

    private boolean hasValueElements() {
        return collection.hasValueElements();
    }

    private ElementEncoder elements() {
        if (elements == null) {
            elements = new ElementEncoder(encoder, collection.recorder().watch(), type.mayHaveImmutableElements(field));
        }
        return elements;
    }

    private FieldContents contents(A actor) {
        return FieldContents.of(type, actor, field);
    }

    /** Returns the wrapper that has logged the edits since the last commit, or null if there is none. */
    private @Nullable TrackedCollection log() {
        var wrapper = collection.wrapper();
        // A field that is declared as a Collection may hold the set of another field.
        return hasOwnEdits || !(wrapper instanceof Set) ? wrapper : null;
    }

    @Override
    boolean hasNullBaseline() {
        return collection.isNull()
                && hasValueElements()
                && hasOwnEdits
                && pending == null
                && !(differsFromJournal || needsRawReplay || isOrderedByRecovery || refillsInPlace);
    }

    @Override
    void beginAsStoredNull() {
        super.beginAsStoredNull();
        hasOwnEdits = true;
    }

    @Override
    int heapBytes() {
        return super.heapBytes() + COLLECTION_BYTES;
    }

    // ---- recovery

    @Override
    void initialize(A actor, @Nullable StoredField stored) {
        refillsInPlace = type.mayBeShared(field) && InitialCollections.claim(this, actor, stored != null);
        var constructed = collection.value(actor);
        super.initialize(actor, stored);
        var contents = contents(actor);
        hasOwnEdits = contents.hasOwnEdits();
        isSortedByRecovery = contents.isSorted();
        var initial = contents.collection();
        isOrderedByRecovery =
                isSortedByRecovery || (initial != null && CollectionKind.of(initial) == CollectionKind.ORDERED);
        collection.commit(null);
        takeOver(
                actor,
                () -> stored == null
                        ? PrivateCollections.isFromConstructorPrivate(type, field)
                        : initial != constructed);
    }

    private void takeOver(A actor, BooleanSupplier isPrivate) {
        var before = collection.committed();
        collection.takeOver(actor, isPrivate);
        refillsInPlace &= before == null || collection.committed() == before;
    }

    /** Whether this is a hash table that is written whole, or with edits that name their keys. */
    boolean isUnordered() {
        var table = CollectionField.unwrap(collection.committed());
        return table != null
                && (table.getClass() == HashMap.class || table.getClass() == HashSet.class)
                && (hasValueElements() || encoding != null);
    }

    /** Whether recovery gives the field a sort order or an eviction rule. */
    boolean isOrderedByRecovery() {
        return isOrderedByRecovery;
    }

    @Override
    void assign(A actor, StoredField stored) {
        var original = collection.value(actor);
        if (stored.edits.isEmpty() || !hasValueElements() || !tryReplay(actor, stored)) {
            super.assign(actor, stored);
        }
        if (original != null && PrivateCollections.isSharedForLife(type, field)) {
            SharedOriginals.putBack(this, actor, original);
        }
    }

    /** Replays edits straight into the field, which saves encoding and decoding the result. */
    private boolean tryReplay(A actor, StoredField stored) {
        try {
            type.recorded(actor, field, stored.replay(encoder, true));
            return true;
        } catch (RuntimeException _) { // the general way either succeeds or reports it
            return false;
        }
    }

    @Override
    void read(A actor, byte[] value) {
        var in = hasValueElements() ? encoder.reader(value) : elements().reader(value);
        if (refillsInPlace) {
            type.readInPlace(actor, field, in);
        } else {
            type.read(actor, field, in);
        }
    }

    @Override
    void onRawReplay() {
        needsRawReplay = true;
    }

    @Override
    boolean isSelfContained() {
        return !hasValueElements() && encoding != null;
    }

    @Override
    void startTracking(A actor, @Nullable StoredField stored) {
        follow(actor);
        encoding = null;
        baseline = null;
        if (log() != null && hasValueElements()) {
            differsFromJournal |= needsRawReplay;
            if (stored != null && stored.bytes() > MAX_SMALL_BYTES) {
                hasOrderMark = OrderMarks.isAt(stored.value, 0);
                baseline = Elements.of(contents(actor), elements()).settled();
            }
        } else {
            examine(actor, stored);
        }
    }

    /** Encodes all elements, to find the mutable ones. */
    private void examine(A actor, @Nullable StoredField stored) {
        elements().examined(elements().mutations());
        var whole =
                elements().encode(out -> type.write(actor, field, out.ofField()), stored == null ? null : stored.value);
        if (whole.length <= MAX_SMALL_BYTES) {
            encoding = whole;
            return;
        }
        hasOrderMark = OrderMarks.isAt(whole, 0);
        var next = Elements.of(contents(actor), elements());
        if (log() == null || elements().wasMutable()) {
            var journal = stored == null ? Optional.<byte[]>empty() : stored.wholeIfPossible();
            differsFromJournal |= !next.matches(journal.orElse(whole))
                    || journal.isEmpty()
                    || OrderMarks.isAt(journal.get(), 0) != hasOrderMark;
        }
        baseline = next.settled();
    }

    /** Makes the field's current collection the one whose edits count. */
    private void follow(A actor) {
        pending = null;
        moveTo(collection.current(actor));
        var log = log();
        if (log != null) {
            log.resetEdits();
        }
    }

    private void moveTo(@Nullable Object current) {
        refillsInPlace &= collection.committed() == null || current == collection.committed();
        collection.commit(current);
    }

    // ---- change detection

    @Override
    @Nullable
    FieldChange detect(A actor) {
        var current = collection.current(actor);
        if (encoding != null) {
            var change = super.detect(actor);
            if (change == null) {
                moveTo(current);
            }
            return change;
        }
        var log = current == collection.committed() ? log() : null;
        boolean isLogComplete = isLogComplete();
        if (log != null && isLogComplete && !log.isEdited()) {
            return null;
        }
        var logged = log == null || (baseline != null && retainedChanges > 0) ? null : logged(log);
        if (logged != null
                && isLogComplete
                && (hasValueElements() || !elements().wasMutable())) {
            return logged;
        }
        if (log == null || !isLogComplete || (retainedChanges == 0 && !log.needsFullWrite() && isEditable())) {
            retainedChanges = FieldContents.isEmpty(collection.committed()) ? 0 : RETAINED_CHANGES;
        }
        if (baseline != null && current != null) {
            return compare(actor, baseline, null);
        }
        // The log has the structure, so only the mutable elements are missing. Those of a set are also its keys.
        return logged == null || (current instanceof Set && log != null && log.isEdited())
                ? encodeWhole(actor)
                : compare(
                        actor,
                        Elements.of(contents(actor), elements()).withUnknownValues(),
                        log != null && log.isEdited() ? logged : null);
    }

    /** Whether no element has changed in place, or can, so that a wrapper's log has every change. */
    private boolean isLogComplete() {
        return (baseline == null || baseline.isImmutable()) && (elements == null || !elements.isStale());
    }

    /** Returns the logged edits, or null if they can't be written. */
    private @Nullable FieldChange logged(TrackedCollection log) {
        if (log.needsFullWrite()
                || (log.isEdited() && (collection.hasForeignCodec() || differsFromJournal || !isEditable()))) {
            return null;
        }
        try {
            var edits = hasValueElements()
                    ? encoder.encode(log::writeEdits)
                    : elements().encode(log::writeEdits, null);
            return new FieldChange(edits, true);
        } catch (ClassCastException _) { // a removal was given an equal object of another class
            return null;
        }
    }

    /** Returns the change since a baseline, to which the {@code earlier} edits lead if there are any. */
    private @Nullable FieldChange compare(A actor, Elements before, @Nullable FieldChange earlier) {
        int mutations = elements().mutations();
        var contents = contents(actor);
        var next = Elements.of(contents, elements());
        // Edits leave a sorted collection unsorted in the journal.
        boolean losesOrder =
                contents.collection() != collection.committed() && contents.isSorted() && !isSortedByRecovery;
        if (losesOrder || !next.canFollow(before)) {
            return encodeWhole(actor);
        }
        var change = next.isMostlyNew(before)
                ? whole(next.examineAndEncode())
                : switch (next.since(before)) {
                    case Difference.None _ -> earlier;
                    case Difference.Edits edits when isEditable() && !differsFromJournal -> append(earlier, edits);
                    default -> whole(encoder.encode(next::write));
                };
        SlowFieldLog.compares(this, next, log() != null ? null : contents);
        if (change == null) {
            moveTo(contents.collection());
            adopt(next, mutations);
            retainedChanges = (short) Math.max(1, retainedChanges); // the log may have edits that are in the baseline
        } else {
            pending = new Comparison(change, next, mutations);
        }
        return change;
    }

    private FieldChange append(@Nullable FieldChange earlier, Difference.Edits edits) {
        var encoded = encoder.encode(edits.writer());
        return new FieldChange(earlier == null ? encoded : encoder.concat(earlier.value(), encoded), true);
    }

    private FieldChange whole(byte[] elementsOnly) {
        return new FieldChange(marked(elementsOnly, hasOrderMark), false);
    }

    private FieldChange encodeWhole(A actor) {
        return new FieldChange(encode(actor), false);
    }

    private static byte[] marked(byte[] whole, boolean hasMark) {
        return hasMark ? OrderMarks.marked(whole) : whole;
    }

    private void adopt(Elements next, int mutations) {
        baseline = next.settled();
        elements().examined(mutations);
    }

    @Override
    void takeBaseline(A actor, FieldChange change) {
        var comparison = pending != null && pending.change == change ? pending : null;
        needsRawReplay &= change.isEdits();
        differsFromJournal = false;
        retainedChanges = (short) Math.max(0, retainedChanges - 1);
        follow(actor);
        encoding = null;
        baseline = null;
        if (change.isEdits() || (comparison != null && change.value().length > MAX_SMALL_BYTES)) {
            if (comparison != null) {
                adopt(comparison.next, comparison.mutations);
            }
        } else if (change.value().length <= MAX_SMALL_BYTES && !hasValueElements()) {
            encoding = change.value();
        } else {
            startTracking(actor, new StoredField(change.value(), signature()));
        }
    }

    /** An equal collection counts too, because it may be another field's. */
    @Override
    boolean isChanged(A actor) {
        return (hasValueElements() && collection.current(actor) != collection.committed()) || super.isChanged(actor);
    }

    // ---- rollback

    /**
     * A collection of values that has stayed in the field is refilled in place. Any other is copied, because the handler
     * may have moved it into a field that looks unchanged. {@link OriginalCollections} finds out whether it has.
     */
    @Override
    void rollBack(A actor, StoredField stored) {
        boolean hasStayed = collection.current(actor) == collection.committed();
        refillsInPlace &= hasStayed;
        if (hasStayed && hasValueElements()) {
            collection.refillCommitted(actor, () -> assign(actor, stored));
        } else {
            collection.assign(actor, CollectionField.unwrap(collection.committed()));
            assign(actor, stored);
        }
    }

    @Override
    void resumeTracking(A actor, StoredField stored, @Nullable Object original) {
        var before = baseline;
        takeOver(actor, () -> collection.value(actor) != CollectionField.unwrap(original));
        startTracking(actor, stored);
        differsFromJournal |= before != null && baseline != null && !baseline.canFollow(before);
    }

    @Override
    boolean mayContainModifiableCollections() {
        return !hasValueElements() && (encoding != null || !isLogComplete());
    }

    @Override
    boolean holdsSequence() {
        var committed = collection.committed();
        return hasValueElements() && (committed instanceof List || committed instanceof Deque);
    }

    @Override
    Copy copy(A actor) {
        var log = log();
        if (encoding != null || (baseline == null && (log == null || collection.hasForeignCodec()))) {
            return super.copy(actor);
        }
        boolean needsMark = baseline != null && hasOrderMark;
        Consumer<Packer> contents = baseline != null
                ? baseline::write
                : Objects.requireNonNull(log, "log").copy();
        var writer = elements == null ? contents : elements.guarded(contents);
        return encoder -> marked(encoder.encode(out -> writer.accept(out.ofField())), needsMark);
    }
}
