package dev.casty.runtime.durable.tracked.field;

import dev.casty.runtime.durable.tracked.EditRecorder;
import dev.casty.runtime.durable.tracked.TrackedCollection;
import dev.casty.runtime.durable.tracked.compared.PrivateCollections;
import dev.casty.runtime.durable.tracked.watched.ElementEncoder;
import dev.casty.spi.Detection;
import dev.casty.spi.StateType;
import java.util.EnumMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which collection a field had at the last commit, and wraps the collections that are assigned to it. Confined
 * to the actor's thread.
 *
 * <p>A collection gets a wrapper only if nothing else can reach it: it is a copy that recovery has made, it is
 * unmodifiable, or it is one of the {@link PrivateCollections}. Any other stays in the field as it is.
 *
 * @param <A> the actor's class
 */
public final class CollectionField<A> {
    private final StateType<A> type;
    private final int field;
    private final EditRecorder recorder;
    private final boolean isWrappable;

    private @Nullable Object committed;

    /** A collection that has been assigned since the last commit, and that must not be wrapped. */
    private @Nullable Object shared;

    private boolean hasForeignCodec;

    public CollectionField(StateType<A> type, int field, EditRecorder recorder) {
        this.type = type;
        this.field = field;
        this.recorder = recorder;
        isWrappable = type.isWrappable(field) && type.mayHaveImmutableElements(field);
    }

    /** Returns the value of any collection field. */
    public static <A> @Nullable Object valueOf(StateType<A> type, A actor, int field) {
        return type.recorded(actor, field, FieldAccess.READ);
    }

    /** Returns the collection itself if it is not a wrapper. */
    public static @Nullable Object unwrap(@Nullable Object collection) {
        return collection instanceof TrackedCollection tracked ? tracked.delegate() : collection;
    }

    public EditRecorder recorder() {
        return recorder;
    }

    /** Whether the declared type guarantees that a wrapper sees every change. */
    public boolean hasValueElements() {
        return type.detection(field) == Detection.EDITS;
    }

    /** Returns the value of the field at the last commit. */
    public @Nullable Object committed() {
        return committed;
    }

    /** Whether that value is null, and no other has been seen since. */
    public boolean isNull() {
        return committed == null && shared == null;
    }

    /** Returns that value if it is a wrapper whose log belongs to this actor, and otherwise null. */
    public @Nullable TrackedCollection wrapper() {
        return isWrappable && recorder.owns(committed) ? (TrackedCollection) committed : null;
    }

    /** Whether a collection is the wrapper of another actor, which may be running. */
    public boolean isForeignWrapper(Object collection) {
        return collection instanceof TrackedCollection && !recorder.owns(collection);
    }

    /** Whether the wrapper encodes its elements with another field's codec. */
    public boolean hasForeignCodec() {
        return hasForeignCodec;
    }

    public @Nullable Object value(A actor) {
        return valueOf(type, actor, field);
    }

    /** Returns the value of the field, after wrapping a collection that has been assigned and kept private. */
    public @Nullable Object current(A actor) {
        var value = value(actor);
        if (value != committed) {
            wrapAssigned(actor, null);
            value = value(actor);
        }
        return isWrappable && recorder.owns(value) ? wrap(actor) : value;
    }

    /** Whether the field has a collection that {@link #wrapAssigned} has yet to decide on. */
    public boolean hasAssigned(A actor) {
        var value = value(actor);
        return value != committed && value != shared && canWrap(value);
    }

    /** Takes the message if only its handler can have assigned the field since the last call, and otherwise null. */
    public void wrapAssigned(A actor, @Nullable Object message) {
        if (!hasAssigned(actor)) {
            return;
        }
        var value = value(actor);
        if (isUnmodifiable(value) || PrivateCollections.isFromHandlerPrivate(type, field, message)) {
            wrap(actor);
        } else {
            shared = value;
        }
    }

    /** Takes over the collection that the constructor, recovery or a rollback has left in the field. */
    public void takeOver(A actor, BooleanSupplier isPrivate) {
        var value = value(actor);
        boolean mayWrap = canWrap(value) && (isUnmodifiable(value) || isPrivate.getAsBoolean());
        commit(mayWrap ? wrap(actor) : value);
    }

    /** Makes a value of the field the one whose edits count. */
    public void commit(@Nullable Object current) {
        committed = current;
        shared = null;
        hasForeignCodec = recorder.hasForeignCodec();
    }

    /** Assigns a former value to the field, and returns whether the field has it now. A final field can't be assigned. */
    public boolean assign(A actor, @Nullable Object collection) {
        if (type.isWrappable(field)) {
            type.recorded(actor, field, FieldAccess.assigning(collection));
        } else {
            type.assigned(actor, field, collection);
        }
        return value(actor) == collection;
    }

    /**
     * Runs code that restores the field, and lets it refill the committed collection in place. Such code copies a plain
     * collection but refills a wrapper, so a shared collection borrows one.
     */
    public void refillCommitted(A actor, Runnable restore) {
        var wrapper = canWrap(committed) ? wrap(actor) : committed;
        restore.run();
        if (value(actor) == wrapper) {
            assign(actor, committed);
        }
    }

    private @Nullable Object wrap(A actor) {
        return type.recorded(actor, field, recorder);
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
}
