package dev.casty.runtime.durable;

import dev.casty.runtime.recording.EditRecorder;
import dev.casty.runtime.recording.Recording;
import dev.casty.spi.StateType;
import org.jspecify.annotations.Nullable;

/**
 * Detects changes to a collection field by wrapping the collection so that it logs its own edits.
 *
 * <p>Normally only the edits are written. The whole collection is written the first time, when the field is assigned
 * another collection, when the collection came from a field of another type, and when the edits outnumber its elements.
 * The tracker keeps no copy of the value, which exists only in the actor and in the journal. A collection that can't be
 * tracked reliably is encoded after every handler instead.
 */
final class EditsMemory<A> extends EncodingMemory<A> {
    private final EditRecorder recorder;
    private @Nullable Object collection;
    /** Whether the collection encodes its elements with another field's codec. */
    private boolean foreign;

    EditsMemory(StateType<A> type, int field, Encoder encoder, EditRecorder recorder) {
        super(type, field, encoder);
        this.recorder = recorder;
    }

    @Override
    void watch(A actor) {
        collection = type.recorded(actor, field, recorder);
        foreign = recorder.isForeign();
        if (collection instanceof Recording recording) {
            recording.forget();
            encoding = null;
        } else {
            super.watch(actor);
        }
    }

    @Override
    @Nullable
    FieldChange detect(A actor) {
        var now = type.recorded(actor, field, recorder);
        if (!(now instanceof Recording recording)) {
            return super.detect(actor);
        }
        boolean isWritable = isEditable() && !recorder.isForeign();
        if (now != collection || recording.isRewritten() || recording.isEdited() && !isWritable) {
            return new FieldChange(encode(actor), false);
        }
        return recording.isEdited() ? edits(actor, recording) : null;
    }

    @Override
    Copy copy(A actor) {
        if (collection instanceof Recording recording && !foreign) {
            var copy = recording.copy();
            return encoder -> encoder.encode(copy);
        }
        return super.copy(actor);
    }

    private FieldChange edits(A actor, Recording recording) {
        try {
            return new FieldChange(encoder.encode(recording::writeEdits), true);
        } catch (ClassCastException e) {
            // A removal was given an object that equals an element but is of another class.
            return new FieldChange(encode(actor), false);
        }
    }
}
