package dev.casty.runtime.durable.fields;

import dev.casty.Behavior;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.actor.event.Hazard;
import dev.casty.runtime.actor.event.Hazards;
import dev.casty.runtime.durable.fields.StateValues.Value;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.tracked.compared.FieldContents;
import dev.casty.spi.Detection;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Examines one state for values that recovery would not restore as they are. It only reads the state, and stays silent
 * where correct programs commonly look the same, because a health warning lasts as long as the system.
 */
final class StateAudit {
    private static final Hazard SHARED =
            new Hazard("Recovery gives each its own copy. Store the collection once, or copy it");
    private static final Hazard VIEW =
            new Hazard("Recovery separates a view from its collection. Create the view where it is used, or copy it");
    private static final Hazard ORDER = new Hazard(
            "Create the collection in the initializer of its own field, or declare it as a SortedMap or SortedSet");
    private static final Hazard SUBCLASS =
            new Hazard("Use a standard collection, and keep the other values in fields of the actor");
    private static final Hazard ROUND_TRIP =
            new Hazard("Its constructor, accessors and codec must leave a stored value unchanged");

    /** Can't encode refs, so an audit has no effect on the system. */
    private static final StateEncoder ENCODER = new StateEncoder(Surroundings.NONE);

    /** Limits each round trip, and no further one begins in a field that has cost this much. */
    private static final int MAX_BYTES = 4 << 10;

    private final Hazards hazards;
    private final Class<?> actorClass;
    private final IdentityHashMap<Object, Use> collections = new IdentityHashMap<>();
    private final Set<Object> elements = Collections.newSetFromMap(new IdentityHashMap<>());
    private final IdentityHashMap<Object, String> viewedElements = new IdentityHashMap<>();
    private int bytes;

    /** Records share lists that never change, and fields that are refilled in place remain shared after recovery. */
    private record Use(String place, boolean isInRecord, boolean mayBeRefilled) {
        boolean conflictsWith(Use other) {
            return !(isInRecord && other.isInRecord) && !(mayBeRefilled && other.mayBeRefilled);
        }
    }

    StateAudit(Hazards hazards, Class<?> actorClass) {
        this.hazards = hazards;
        this.actorClass = actorClass;
    }

    /** Returns the cost in encoded bytes. Skips a custom state, whose {@code @LoadState} method may rebuild anything. */
    <A> int run(TrackedState<A> state, A actor, List<Behavior> stack) {
        var type = state.type;
        for (var each : state.fields) {
            if (!state.isCustom() && type.detection(each.field) != Detection.BITS) {
                var values = StateValues.of(out -> type.write(actor, each.field, out));
                boolean keepsOrder = !(each instanceof CollectionTracker<A> tracker) || tracker.isOrderedByRecovery();
                examine(each.label(), values, keepsOrder, !type.isWrappable(each.field));
            }
        }
        // The constructor of a behavior may restore an order, and must not run here.
        stack.forEach(each -> examine("a behavior", StateValues.of(out -> type.writeBehavior(each, out)), true, false));
        // A view whose collection is not in the state, as after `list = list.subList(1, size)`, is as good as a copy.
        viewedElements.keySet().retainAll(elements);
        viewedElements.values().stream()
                .sorted()
                .findFirst()
                .ifPresent(
                        place -> hazards.report(actorClass, VIEW, () -> place + " holds a view of another collection"));
        return bytes;
    }

    private void examine(String place, List<Value> values, boolean keepsOrder, boolean mayBeRefilled) {
        bytes += values.size();
        int limit = bytes + MAX_BYTES;
        for (var value : values) {
            var parent = value.parent();
            if (value.isMutableCollection()) {
                checkCollection(value, new Use(place, value.isInRecord(), parent == null && mayBeRefilled));
            }
            if (parent != null && parent.isMutableCollection()) {
                elements.add(value.object());
            } else if (parent != null && parent.kind() == CollectionKind.VIEW) {
                viewedElements.put(value.object(), place);
            }
            boolean mayChange = value.isCollection()
                    ? value.kind() == CollectionKind.ORDERED && (parent != null || !keepsOrder)
                    : !value.isLeaf();
            if (mayChange && !value.isInRecord() && bytes < limit) {
                checkRoundTrip(place, value);
            }
        }
    }

    private void checkCollection(Value value, Use use) {
        if (value.kind() == CollectionKind.SUBCLASS) {
            report(SUBCLASS, use.place(), value, "of which only the elements are stored");
            return;
        }
        var first = FieldContents.isEmpty(value.object()) ? null : collections.putIfAbsent(value.object(), use);
        if (first != null && first.conflictsWith(use)) {
            hazards.report(actorClass, SHARED, () -> first.place() + " and " + use.place() + " share a collection");
        }
    }

    private void checkRoundTrip(String place, Value value) {
        var parts = partsOf(value.object(), value);
        if (parts.stream().anyMatch(Value::isRef)) {
            return;
        }
        try {
            var stored = encode(value.object(), value);
            var decoded = value.codec().read(ENCODER.reader(stored));
            if (countOrdered(parts) > 0 && countOrdered(partsOf(decoded, value)) < countOrdered(parts)) {
                report(ORDER, place, value, "whose sort order or eviction rule is not stored");
            } else if (!decoded.equals(value.object())
                    && Arrays.equals(stored, encode(value.object(), value)) // an encrypting codec never repeats itself
                    && !isPermutation(stored, encode(decoded, value))) {
                report(ROUND_TRIP, place, value, "which changes when it is decoded");
            }
        } catch (Exception | AssertionError | LinkageError | StackOverflowError _) {
            bytes += MAX_BYTES; // it is too large, or the application's code has failed, which must not fail the commit
        }
    }

    private static List<Value> partsOf(Object object, Value like) {
        return StateValues.of(out -> out.packNullable(object, like.codec()));
    }

    private static long countOrdered(List<Value> values) {
        return values.stream()
                .filter(each -> each.kind() == CollectionKind.ORDERED)
                .count();
    }

    private byte[] encode(Object object, Value like) {
        var encoded = ENCODER.encodeUpTo(MAX_BYTES, out -> like.codec().write(out.ofField(), object));
        bytes += Objects.requireNonNull(encoded, "encoded").length;
        return encoded;
    }

    /** Ignores the order, because a decoded hash table may iterate differently, even inside a custom codec's string. */
    private static boolean isPermutation(byte[] first, byte[] second) {
        Arrays.sort(first);
        Arrays.sort(second);
        return Arrays.equals(first, second);
    }

    private void report(Hazard hazard, String place, Value value, String problem) {
        var name = value.object().getClass().getName();
        hazards.report(actorClass, hazard, () -> place + " holds a " + name + ", " + problem);
    }
}
