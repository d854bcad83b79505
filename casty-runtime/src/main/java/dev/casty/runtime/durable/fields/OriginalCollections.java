package dev.casty.runtime.durable.fields;

import dev.casty.Behavior;
import dev.casty.runtime.durable.tracked.field.Refill;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each field its own collection back at the end of one rollback. A lambda, a static field or another actor may
 * refer to that collection, and its later changes would not be stored if the field kept a restored copy.
 *
 * <p>A field does keep its copy if the handler has moved the original into another part of the state that looks
 * unchanged, because the two would share it from then on.
 *
 * @param <A> the actor's class
 */
final class OriginalCollections<A> {
    private final TrackedState<A> state;
    private final A actor;
    private final List<Behavior> stack;

    /** By field. Null for a field that has no collection. */
    private final @Nullable Object[] originals;

    /** Whether the handler has assigned another collection to each field. */
    private final boolean[] wasReplaced;

    /** Must be created before the changes are detected, which accepts an equal collection in place of the original. */
    OriginalCollections(TrackedState<A> state, A actor, List<Behavior> stack) {
        this.state = state;
        this.actor = actor;
        this.stack = stack;
        originals = new Object[state.fields.size()];
        wasReplaced = new boolean[originals.length];
        for (var each : state.fields) {
            if (each instanceof CollectionTracker<A> tracker) {
                originals[each.field] = tracker.collection.committed();
                wasReplaced[each.field] = tracker.collection.value(actor) != originals[each.field];
            }
        }
    }

    @Nullable
    Object of(FieldTracker<A> tracker) {
        return originals[tracker.field];
    }

    /**
     * Returns the fields that have got their collections back.
     *
     * @param restored the fields that had changed, and have been restored
     * @param committed returns the encoding of a field at the last commit, if it is known
     */
    List<FieldTracker<A>> putBack(List<FieldTracker<A>> restored, IntFunction<Optional<byte[]>> committed) {
        var detached = new ArrayList<CollectionTracker<A>>();
        for (var each : state.fields) {
            if (each instanceof CollectionTracker<A> tracker && canTakeBack(tracker)) {
                detached.add(tracker);
            }
        }
        if (detached.isEmpty()) {
            return List.of();
        }
        var inUse = collectionsInUse(restored);
        var reattached = new ArrayList<FieldTracker<A>>();
        for (var each : detached) {
            if (!inUse.contains(of(each)) && putBack(each, committed.apply(each.field))) {
                reattached.add(each);
            }
        }
        return List.copyOf(reattached);
    }

    private boolean canTakeBack(CollectionTracker<A> tracker) {
        var original = of(tracker);
        var copy = tracker.collection.value(actor);
        return original != null
                && copy != null
                && copy != original
                && !tracker.collection.isForeignWrapper(original)
                && Refill.isPossible(original, copy);
    }

    /**
     * A collection that the handler has replaced is only refilled if it was modified first. Otherwise it may be a
     * constant that other actors are reading.
     */
    private boolean putBack(CollectionTracker<A> tracker, Optional<byte[]> committed) {
        var original = Objects.requireNonNull(of(tracker), "original");
        var copy = Objects.requireNonNull(tracker.collection.value(actor), "copy");
        var expected = wasReplaced[tracker.field]
                ? Stream.concat(committed.stream(), Stream.of(tracker.encode(actor)))
                        .toList()
                : List.<byte[]>of();
        if (!tracker.collection.assign(actor, original)) {
            return false;
        }
        if (expected.isEmpty() || !isEncodedAsOneOf(tracker, expected)) {
            Refill.run(original, copy);
        }
        return true;
    }

    private boolean isEncodedAsOneOf(FieldTracker<A> tracker, List<byte[]> expected) {
        try {
            var actual = tracker.encode(actor);
            return expected.stream().anyMatch(each -> Arrays.equals(each, actual));
        } catch (RuntimeException _) { // the handler has added an element that its codec rejects
            return false;
        }
    }

    /** Returns the collections in the behaviors and the fields. Those inside a restored field are new, and left out. */
    private Set<Object> collectionsInUse(List<FieldTracker<A>> restored) {
        var found = Collections.newSetFromMap(new IdentityHashMap<>());
        for (var each : state.fields) {
            if (each instanceof CollectionTracker<A> tracker) {
                found.add(tracker.collection.value(actor));
            }
            if (!restored.contains(each) && each.mayContainModifiableCollections()) {
                each.forEachNestedCollection(actor, found::add);
            }
        }
        state.forEachCollection(stack, found::add);
        return found;
    }
}
