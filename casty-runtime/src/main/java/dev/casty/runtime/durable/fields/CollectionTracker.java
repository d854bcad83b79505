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
import dev.casty.runtime.durable.tracked.watched.ElementEncoder;
import dev.casty.spi.Detection;
import dev.casty.spi.StateType;
import java.util.Deque;
import java.util.EnumMap;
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
 * <p>A collection gets a wrapper only if nothing else can reach it: it is a copy that recovery has made, it is
 * unmodifiable, or it is one of the {@link PrivateCollections}. Any other stays in the field as it is.
 *
 * <p>The whole collection is written the first time, when its type or its ordering changes, and when much of it has
 * changed.
 */
final class CollectionTracker<A> extends MutableValueTracker<A> {

    /** Up to this size, writing the whole collection is about as cheap as finding the edits. */
    private static final int MAX_SMALL_BYTES = 512;

    /** How many changes keep the baseline after the log was insufficient, which is likely to happen again. */
    private static final short RETAINED_CHANGES = 256;

    private final EditRecorder recorder;
    private final boolean isWrappable;

    /** The value of the field at the last commit. */
    private @Nullable Object collection;

    /** A collection that has been assigned since, and that must not be wrapped. */
    private @Nullable Object shared;

    private @Nullable Elements baseline;
    private short retainedChanges;

    /** The comparison behind the change that was detected last, until that is accepted. */
    private @Nullable Comparison pending;

    /** Created on first use. */
    private @Nullable ElementEncoder elements;

    /** Whether the wrapper encodes its elements with another field's codec. */
    private boolean hasForeignCodec;

    /** Whether the journal has other bytes or another order than the baseline, so that edits might not apply. */
    private boolean differsFromJournal;

    private boolean hasLegacyEdits;
    private boolean hasNewEdits;
    private boolean hasOrderMark;
    private boolean isSortedByRecovery;
    private boolean isOrderedByRecovery;
    private boolean refillsInPlace;

    private record Comparison(FieldChange change, Elements next, int mutations) {}

    CollectionTracker(StateType<A> type, int field, StateEncoder encoder, EditRecorder recorder) {
        super(type, field, encoder);
        this.recorder = recorder;
        isWrappable = type.isWrappable(field) && type.mayHaveImmutableElements(field);
    }

    /** Whether the declared type guarantees that a wrapper sees every change. */
    private boolean hasValueElements() {
        return type.detection(field) == Detection.EDITS;
    }

    private ElementEncoder elements() {
        if (elements == null) {
            elements = new ElementEncoder(encoder, recorder.watch(), type.mayHaveImmutableElements(field));
        }
        return elements;
    }

    private FieldContents contents(A actor) {
        return FieldContents.of(type, actor, field);
    }

    private @Nullable Object value(A actor) {
        return type.recorded(actor, field, FieldAccess.READ);
    }

    /** Returns the value of the field, after wrapping a collection that has been assigned and kept private. */
    private @Nullable Object current(A actor) {
        var value = value(actor);
        if (value != collection) {
            wrapAssigned(actor, null);
            value = value(actor);
        }
        return isWrappable && recorder.owns(value) ? type.recorded(actor, field, recorder) : value;
    }

    /** Whether the field has a collection that {@link #wrapAssigned} has yet to decide on. */
    boolean hasAssigned(A actor) {
        var value = value(actor);
        return value != collection && value != shared && canWrap(value);
    }

    /** Takes the message if only its handler can have assigned the field since the last call, and otherwise null. */
    void wrapAssigned(A actor, @Nullable Object message) {
        if (!hasAssigned(actor)) {
            return;
        }
        var value = value(actor);
        if (isUnmodifiable(value) || PrivateCollections.isFromHandlerPrivate(type, field, message)) {
            type.recorded(actor, field, recorder);
        } else {
            shared = value;
        }
    }

    /**
     * Another actor's wrapper is left alone, because that actor relies on its log. An {@code EnumMap} is short, and its
     * copy constructor would reject an empty wrapper.
     */
    private boolean canWrap(@Nullable Object value) {
        return isWrappable
                && value != null
                && !(value instanceof TrackedCollection)
                && (hasValueElements() || !(value instanceof EnumMap));
    }

    private static boolean isUnmodifiable(@Nullable Object value) {
        return value != null && ElementEncoder.isImmutable(value);
    }

    /** Takes over the collection that the constructor, recovery or a rollback has left in the field. */
    private void takeOver(A actor, BooleanSupplier isPrivate) {
        var value = value(actor);
        boolean mayWrap = canWrap(value) && (isUnmodifiable(value) || isPrivate.getAsBoolean());
        moveTo(mayWrap ? type.recorded(actor, field, recorder) : value);
    }

    /** Returns the wrapper that has logged the edits since the last commit, or null if there is none. */
    private @Nullable TrackedCollection log() {
        // A field that is declared as a Collection may hold the set of another field.
        boolean isOwn = isWrappable && recorder.owns(collection) && (hasLegacyEdits || !(collection instanceof Set));
        return isOwn ? (TrackedCollection) collection : null;
    }

    // ---- recovery

    @Override
    void initialize(A actor, @Nullable StoredField stored) {
        refillsInPlace = type.mayBeShared(field) && InitialCollections.claim(this, actor, stored != null);
        var constructed = value(actor);
        super.initialize(actor, stored);
        var contents = contents(actor);
        hasLegacyEdits = contents.hasLegacyEdits();
        isSortedByRecovery = contents.isSorted();
        var initial = contents.collection();
        isOrderedByRecovery =
                isSortedByRecovery || initial != null && CollectionKind.of(initial) == CollectionKind.ORDERED;
        collection = null;
        takeOver(
                actor,
                () -> stored == null
                        ? PrivateCollections.isFromConstructorPrivate(type, field)
                        : initial != constructed);
    }

    /** Whether this is a hash table that is written whole, or with edits that name their keys. */
    boolean isUnordered() {
        var table = collection instanceof TrackedCollection tracked ? tracked.delegate() : collection;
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
        var original = value(actor);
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
        } catch (RuntimeException e) { // the general way either succeeds or reports it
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
    void onNewEdits() {
        hasNewEdits = true;
    }

    @Override
    boolean hasNewEdits() {
        return hasNewEdits;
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
            differsFromJournal |= hasNewEdits;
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
        moveTo(current(actor));
        var log = log();
        if (log != null) {
            log.resetEdits();
        }
    }

    private void moveTo(@Nullable Object current) {
        refillsInPlace &= collection == null || current == collection;
        collection = current;
        shared = null;
        hasForeignCodec = recorder.hasForeignCodec();
    }

    // ---- change detection

    @Override
    @Nullable
    FieldChange detect(A actor) {
        var current = current(actor);
        if (encoding != null) {
            var change = super.detect(actor);
            if (change == null) {
                moveTo(current);
            }
            return change;
        }
        var log = current == collection ? log() : null;
        boolean isLogComplete =
                (baseline == null || baseline.isImmutable()) && (elements == null || !elements.isStale());
        if (log != null && isLogComplete && !log.isEdited()) {
            return null;
        }
        var logged = log == null || baseline != null && retainedChanges > 0 ? null : logged(log);
        if (logged != null
                && isLogComplete
                && (hasValueElements() || !elements().wasMutable())) {
            return logged;
        }
        if (log == null || !isLogComplete || retainedChanges == 0 && !log.needsFullWrite() && isEditable()) {
            retainedChanges = FieldContents.isEmpty(collection) ? 0 : RETAINED_CHANGES;
        }
        if (baseline != null && current != null) {
            return compare(actor, baseline, null);
        }
        // The log has the structure, so only the mutable elements are missing. Those of a set are also its keys.
        return logged == null || current instanceof Set && log != null && log.isEdited()
                ? encodeWhole(actor)
                : compare(
                        actor,
                        Elements.of(contents(actor), elements()).withUnknownValues(),
                        log != null && log.isEdited() ? logged : null);
    }

    /** Returns the logged edits, or null if they can't be written. */
    private @Nullable FieldChange logged(TrackedCollection log) {
        if (log.needsFullWrite() || log.isEdited() && (hasForeignCodec || differsFromJournal || !isEditable())) {
            return null;
        }
        try {
            return hasValueElements()
                    ? new FieldChange(encoder.encode(log::writeEdits), true)
                    : new FieldChange(elements().encode(log::writeEdits, null), true, hasLegacyEdits);
        } catch (ClassCastException e) { // a removal was given an equal object of another class
            return null;
        }
    }

    /** Returns the change since a baseline, to which the {@code earlier} edits lead if there are any. */
    private @Nullable FieldChange compare(A actor, Elements before, @Nullable FieldChange earlier) {
        int mutations = elements().mutations();
        var contents = contents(actor);
        var next = Elements.of(contents, elements());
        // Edits leave a sorted collection unsorted in the journal.
        boolean losesOrder = contents.collection() != collection && contents.isSorted() && !isSortedByRecovery;
        if (losesOrder || !next.canFollow(before)) {
            return encodeWhole(actor);
        }
        var change = next.isMostlyNew(before)
                ? whole(next.examineAndEncode())
                : switch (next.since(before)) {
                    case Difference.None none -> earlier;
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
        return new FieldChange(
                earlier == null ? encoded : encoder.concat(earlier.value(), encoded), true, edits.isLegacy());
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
        hasNewEdits = change.isEdits() && (hasNewEdits || !change.isLegacy());
        differsFromJournal = false;
        retainedChanges = (short) Math.max(0, retainedChanges - 1);
        follow(actor);
        encoding = null;
        baseline = null;
        if (change.isEdits() || comparison != null && change.value().length > MAX_SMALL_BYTES) {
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
        return hasValueElements() && current(actor) != collection || super.isChanged(actor);
    }

    /**
     * A collection of values that has stayed in the field is refilled in place, so that whatever refers to it stays
     * attached. Any other is copied, because the handler may have moved it into a field that looks unchanged.
     */
    @Override
    void rollBack(A actor, byte[] whole, List<byte[]> laterEdits) {
        boolean hasStayed = current(actor) == collection;
        var stored = new StoredField(whole, laterEdits, signature());
        var before = baseline;
        refillsInPlace &= hasStayed;
        var original = hasStayed && hasValueElements() ? refill(actor, stored) : replace(actor, stored);
        takeOver(actor, () -> value(actor) != original);
        startTracking(actor, stored);
        differsFromJournal |= before != null && baseline != null && !baseline.canFollow(before);
    }

    /** Returns the original. Recovery copies a plain collection but refills a wrapper, so a shared one borrows one. */
    private @Nullable Object refill(A actor, StoredField stored) {
        var wrapper = canWrap(collection) ? type.recorded(actor, field, recorder) : collection;
        assign(actor, stored);
        if (value(actor) == wrapper) {
            type.recorded(actor, field, FieldAccess.assigning(collection));
        }
        return collection;
    }

    /** Returns the original, which recovery copies once it is unwrapped. */
    private @Nullable Object replace(A actor, StoredField stored) {
        var original = collection instanceof TrackedCollection tracked ? tracked.delegate() : collection;
        type.recorded(actor, field, FieldAccess.assigning(original));
        assign(actor, stored);
        return original;
    }

    @Override
    boolean holdsSequence() {
        return hasValueElements() && (collection instanceof List || collection instanceof Deque);
    }

    @Override
    Copy copy(A actor) {
        var log = log();
        if (encoding != null || baseline == null && (log == null || hasForeignCodec)) {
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
