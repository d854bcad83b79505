package dev.casty.runtime.durable.fields;

import dev.casty.Behavior;
import dev.casty.StateException;
import dev.casty.runtime.durable.format.FieldChange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an encoded copy of each field as of the last commit, from which a handler's changes are rolled back without a
 * new instance and without reading the journal. Only actors that may be rolled back in place have one. Confined to the
 * actor's thread.
 *
 * <p>A tracked collection is kept as a whole value and the edits that followed. It is encoded again when the edits have
 * outgrown that value, so the cost of a commit stays proportional to its edits.
 *
 * @param <A> the actor's class
 */
final class FieldBaselines<A> {
    /** The approximate size of an array's header and of the reference to it. */
    private static final int EDIT_OVERHEAD_BYTES = 24;

    private final TrackedState<A> state;
    /** The last whole value of each field. */
    private final byte[][] wholes;

    /** The edits that follow each of them; null until a field has some. */
    private @Nullable Edits @Nullable [] edits;

    private static final class Edits {
        final List<byte[]> encoded = new ArrayList<>(2);
        long bytes;
    }

    /** Copies the fields of an instance that has just been restored. */
    FieldBaselines(TrackedState<A> state, A actor) {
        this.state = state;
        wholes = new byte[state.fields.size()][];
        for (var each : state.fields) {
            var whole = each.encodeFully(actor).value();
            setWhole(each.field, each.encoding != null && Arrays.equals(whole, each.encoding) ? each.encoding : whole);
        }
    }

    private void setWhole(int field, byte[] whole) {
        wholes[field] = Arrays.equals(whole, FieldTracker.NIL) ? FieldTracker.NIL : whole;
        if (edits != null) {
            edits[field] = null;
        }
    }

    /** Records a change that is being committed. */
    void accept(A actor, int field, FieldChange change) {
        if (!change.isEdits()) {
            setWhole(field, change.value());
        } else if (!tryToAdd(field, change.value())) {
            setWhole(field, state.fields.get(field).encode(actor));
        }
    }

    /** Returns false if the edits would outgrow the whole value. */
    private boolean tryToAdd(int field, byte[] encoded) {
        var known = editsOf(field);
        long bytes = (known == null ? 0 : known.bytes) + encoded.length + EDIT_OVERHEAD_BYTES;
        if (bytes > wholes[field].length) {
            return false;
        }
        var added = known == null ? new Edits() : known;
        added.encoded.add(encoded);
        added.bytes = bytes;
        edits = edits == null ? new Edits[wholes.length] : edits;
        edits[field] = added;
        return true;
    }

    private @Nullable Edits editsOf(int field) {
        return edits == null ? null : edits[field];
    }

    /** A whole value that edits have followed is not the committed one. */
    private Optional<byte[]> committedEncoding(int field) {
        return editsOf(field) == null ? Optional.of(wholes[field]) : Optional.empty();
    }

    private StoredField stored(FieldTracker<A> tracker) {
        var known = editsOf(tracker.field);
        return new StoredField(wholes[tracker.field], known == null ? List.of() : known.encoded, tracker.signature());
    }

    /** Restores the fields that have changed, and returns whether there were any. */
    boolean rollBack(A actor, List<Behavior> stack, IntConsumer beforeRestore) {
        var originals = new OriginalCollections<>(state, actor, stack);
        var restored = new ArrayList<FieldTracker<A>>();
        for (var each : state.fields) {
            if (each.isChanged(actor)) {
                beforeRestore.accept(each.field);
                restore(each, actor);
                restored.add(each);
            }
        }
        var reattached = originals.putBack(restored, this::committedEncoding);
        for (var each : state.fields) {
            if (restored.contains(each) || reattached.contains(each)) {
                each.resumeTracking(actor, stored(each), originals.of(each));
            }
        }
        return !restored.isEmpty();
    }

    private void restore(FieldTracker<A> tracker, A actor) {
        tracker.rollBack(actor, stored(tracker));
        if (state.isCustom() && !Arrays.equals(wholes[tracker.field], tracker.encode(actor))) {
            throw new StateException(
                    "a refusal of " + tracker.type.name() + " can't be rolled back, because its @LoadState method"
                            + " doesn't replace the whole state of an instance that is in use. Clear the state in"
                            + " that method, or refuse before changing anything",
                    null);
        }
    }
}
