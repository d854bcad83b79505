package dev.casty.runtime.durable.fields;

import dev.casty.Behavior;
import dev.casty.StateException;
import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.spi.StateType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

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
    private final List<Baseline> baselines = new ArrayList<>();

    /** Copies the fields of an instance that has just been restored. */
    FieldBaselines(TrackedState<A> state, A actor) {
        this.state = state;
        state.fields.forEach(each -> baselines.add(new Baseline(each, actor)));
    }

    /** Records a change that is being committed. */
    void accept(A actor, int field, FieldChange change) {
        baselines.get(field).accept(actor, change);
    }

    /** Restores the fields that have changed, and returns whether there were any. */
    boolean rollBack(A actor, List<Behavior> stack, IntConsumer beforeRestore) {
        var originals = new OriginalCollections<>(state, actor, stack);
        var restored = new ArrayList<FieldTracker<A>>();
        for (var each : baselines) {
            if (each.tracker.isChanged(actor)) {
                beforeRestore.accept(each.tracker.field);
                each.restore(actor);
                restored.add(each.tracker);
            }
        }
        var reattached = originals.putBack(restored, field -> baselines.get(field).whole);
        for (var each : baselines) {
            if (restored.contains(each.tracker) || reattached.contains(each.tracker)) {
                each.tracker.resumeTracking(actor, each.stored(), originals.of(each.tracker));
            }
        }
        return !restored.isEmpty();
    }

    private final class Baseline {
        private final FieldTracker<A> tracker;
        private final List<byte[]> edits = new ArrayList<>();
        private byte[] whole;
        private long editBytes;

        Baseline(FieldTracker<A> tracker, A actor) {
            this.tracker = tracker;
            whole = tracker.encodeFully(actor).value();
        }

        void accept(A actor, FieldChange change) {
            editBytes += change.value().length + EDIT_OVERHEAD_BYTES;
            if (change.isEdits() && editBytes <= whole.length) {
                edits.add(change.value());
                return;
            }
            whole = change.isEdits() ? tracker.encode(actor) : change.value();
            edits.clear();
            editBytes = 0;
        }

        StoredField stored() {
            return new StoredField(whole, edits, tracker.signature());
        }

        void restore(A actor) {
            tracker.rollBack(actor, stored());
            if (tracker.type.numberOf(StateType.CUSTOM) >= 0 && !Arrays.equals(whole, tracker.encode(actor))) {
                throw new StateException(
                        "a refusal of " + tracker.type.name() + " can't be rolled back, because its @LoadState method"
                                + " doesn't replace the whole state of an instance that is in use. Clear the state in"
                                + " that method, or refuse before changing anything",
                        null);
            }
        }
    }
}
