package dev.casty.runtime.durable.fields;

import dev.casty.Behavior;
import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.StateDelta;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the changes since the last commit in the middle of a handler, which then continues as if nothing had happened.
 *
 * @param <A> the actor's class
 */
record UncommittedChanges<A>(TrackedState<A> state) {

    /** Returns null if a value can't be encoded. */
    byte @Nullable [] encode(A actor, List<Behavior> stack) {
        try {
            var changes = new @Nullable FieldChange[state.fields.size()];
            for (var each : state.fields) {
                changes[each.field] = awaitsWrapper(actor, each) ? each.encodeFully(actor) : each.change(actor);
            }
            return state.encode(new StateDelta(changes, state.encodeIfChanged(stack), false, false, null));
        } catch (RuntimeException _) { // from a codec, or from a @SaveState method
            return null;
        }
    }

    /** Change detection would wrap such a collection, while the handler may go on changing it through a local variable. */
    private boolean awaitsWrapper(A actor, FieldTracker<A> field) {
        return field instanceof CollectionTracker<A> tracker && tracker.collection.hasAssigned(actor);
    }
}
