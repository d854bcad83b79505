package dev.casty.runtime.durable.fields;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.tracked.EditRecorder;
import dev.casty.runtime.durable.tracked.TrackedCollection;
import dev.casty.spi.Recorder;
import dev.casty.spi.StateType;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects changes to a collection field by wrapping the collection so that it logs its own edits.
 *
 * <p>Normally only the edits are written. The whole collection is written the first time, when the field is assigned
 * another collection, when the collection came from a field of another type, and when the edits outnumber its elements.
 * The tracker keeps no copy of the value, which exists only in the actor and in the journal. A collection that can't be
 * tracked reliably is encoded after every handler instead.
 */
final class CollectionTracker<A> extends MutableValueTracker<A> {
    private final EditRecorder recorder;
    private @Nullable Object collection;
    /** Whether the collection encodes its elements with another field's codec. */
    private boolean hasForeignCodec;

    CollectionTracker(StateType<A> type, int field, StateEncoder encoder, EditRecorder recorder) {
        super(type, field, encoder);
        this.recorder = recorder;
    }

    @Override
    void takeBaseline(A actor) {
        collection = type.recorded(actor, field, recorder);
        hasForeignCodec = recorder.hasForeignCodec();
        if (collection instanceof TrackedCollection tracked) {
            tracked.resetEdits();
            encoding = null;
        } else {
            super.takeBaseline(actor);
        }
    }

    @Override
    @Nullable
    FieldChange detect(A actor) {
        var current = type.recorded(actor, field, recorder);
        if (!(current instanceof TrackedCollection tracked)) {
            return super.detect(actor);
        }
        boolean isWritable = isEditable() && !recorder.hasForeignCodec();
        if (current != collection || tracked.needsFullWrite() || tracked.isEdited() && !isWritable) {
            return new FieldChange(encode(actor), false);
        }
        return tracked.isEdited() ? edits(actor, tracked) : null;
    }

    /** Puts the original collection back first, so that one that the handler has assigned is not overwritten. */
    @Override
    void rollBack(A actor, byte[] whole, List<byte[]> laterEdits) {
        type.recorded(actor, field, new Assignment(collection));
        if (isChanged(actor)) {
            super.rollBack(actor, whole, laterEdits);
        }
    }

    @Override
    boolean holdsSequence() {
        return collection instanceof List || collection instanceof Deque;
    }

    @Override
    Copy copy(A actor) {
        if (collection instanceof TrackedCollection tracked && !hasForeignCodec) {
            var copy = tracked.copy();
            return encoder -> encoder.encode(out -> copy.accept(out.ofField()));
        }
        return super.copy(actor);
    }

    private FieldChange edits(A actor, TrackedCollection tracked) {
        try {
            return new FieldChange(encoder.encode(tracked::writeEdits), true);
        } catch (ClassCastException e) {
            // A removal was given an object that equals an element but is of another class.
            return new FieldChange(encode(actor), false);
        }
    }

    /** Assigns a collection to the field, which a {@link StateType} only does with the result of a recorder. */
    @SuppressWarnings("unchecked") // the collection was taken from the same field
    private record Assignment(@Nullable Object collection) implements Recorder {
        @Override
        public <K extends @Nullable Object, V extends @Nullable Object> @Nullable Map<K, V> map(
                @Nullable Map<K, V> map, Codec<K> key, Codec<V> value) {
            return (Map<K, V>) collection;
        }

        @Override
        public <E extends @Nullable Object> @Nullable List<E> list(@Nullable List<E> list, Codec<E> element) {
            return (List<E>) collection;
        }

        @Override
        public <E extends @Nullable Object> @Nullable Set<E> set(@Nullable Set<E> set, Codec<E> element) {
            return (Set<E>) collection;
        }

        @Override
        public <E extends @Nullable Object> @Nullable Deque<E> deque(@Nullable Deque<E> deque, Codec<E> element) {
            return (Deque<E>) collection;
        }
    }
}
