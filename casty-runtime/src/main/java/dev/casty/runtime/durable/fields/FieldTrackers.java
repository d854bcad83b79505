package dev.casty.runtime.durable.fields;

import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.tracked.EditRecorder;
import dev.casty.runtime.durable.tracked.field.CollectionField;
import dev.casty.spi.Detection;
import dev.casty.spi.StateType;
import java.util.AbstractList;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The trackers of an actor's fields, by their numbers. Confined to the actor's thread.
 *
 * <p>A field that is stored as null needs no tracker, which saves up to 200 bytes for each. {@link #get} creates one on
 * demand, and {@link #dropUnneeded} removes it again, so code that runs for every message uses {@link #ifPresent} or {@link
 * #unlessStillNull}.
 *
 * @param <A> the actor's class
 */
final class FieldTrackers<A> extends AbstractList<FieldTracker<A>> implements RandomAccess {
    private final StateType<A> type;
    private final StateEncoder encoder;
    private final @Nullable FieldTracker<A>[] trackers;

    /** Created for the first collection field. */
    private @Nullable EditRecorder recorder;

    @SuppressWarnings("unchecked") // the array never escapes
    FieldTrackers(StateType<A> type, StateEncoder encoder) {
        this.type = type;
        this.encoder = encoder;
        trackers = (@Nullable FieldTracker<A>[]) new FieldTracker<?>[type.size()];
        for (int field = 0; field < trackers.length; field++) {
            trackers[field] = create(field);
        }
    }

    private FieldTracker<A> create(int field) {
        return switch (type.detection(field)) {
            case BITS -> new PrimitiveTracker<>(type, field, encoder);
            case IDENTITY -> new ImmutableValueTracker<>(type, field, encoder);
            case EDITS -> new CollectionTracker<>(type, field, encoder, recorder());
            case ENCODING ->
                type.isCollection(field)
                        ? new CollectionTracker<>(type, field, encoder, recorder())
                        : new MutableValueTracker<>(type, field, encoder);
        };
    }

    private EditRecorder recorder() {
        if (recorder == null) {
            recorder = new EditRecorder();
        }
        return recorder;
    }

    /** See {@link EditRecorder#reset}. */
    void resetRecorder() {
        if (recorder != null) {
            recorder.reset();
        }
    }

    @Override
    public int size() {
        return trackers.length;
    }

    @Override
    public FieldTracker<A> get(int field) {
        var tracker = trackers[field];
        if (tracker == null) {
            tracker = create(field);
            tracker.beginAsStoredNull();
            trackers[field] = tracker;
        }
        return tracker;
    }

    /** Returns null only for a field that is stored as null. */
    @Nullable
    FieldTracker<A> ifPresent(int field) {
        return trackers[field];
    }

    /** Returns null only for a field that is stored as null, and that the instance hasn't assigned since. */
    @Nullable
    FieldTracker<A> unlessStillNull(int field, A actor) {
        var tracker = trackers[field];
        if (tracker != null) {
            return tracker;
        }
        var value = type.detection(field) == Detection.IDENTITY
                ? type.value(actor, field)
                : CollectionField.valueOf(type, actor, field);
        return value == null ? null : get(field);
    }

    /** Removes the trackers that {@link #get} could create again. No caller may still use one. */
    void dropUnneeded() {
        for (int field = 0; field < trackers.length; field++) {
            var tracker = trackers[field];
            if (tracker != null && tracker.isStoredNull()) {
                trackers[field] = null;
            }
        }
    }

    /** Estimates the heap that the trackers take, without the values. */
    long heapBytes() {
        long bytes = 0;
        for (var each : trackers) {
            bytes += each == null ? 0 : each.heapBytes();
        }
        return bytes;
    }
}
