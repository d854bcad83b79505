package dev.casty.runtime.durable.tracked.field;

import dev.casty.runtime.durable.tracked.watched.ElementEncoder;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;

/** Moves restored elements into the collection that a field had before, to which other code may still refer. */
public final class Refill {
    private Refill() {}

    /** Whether the original accepts whatever the restored collection holds. Either may be a wrapper. */
    public static boolean isPossible(Object original, Object restored) {
        var target = Objects.requireNonNull(CollectionField.unwrap(original), "original");
        var source = Objects.requireNonNull(CollectionField.unwrap(restored), "restored");
        var type = target.getClass();
        // The JDK's nested classes are its views and its unmodifiable collections.
        boolean isStandard = type.getName().startsWith("java.util.") && !type.isMemberClass();
        return !ElementEncoder.isImmutable(target) && (isStandard || type == source.getClass());
    }

    /** Gives the original the contents of the restored collection, which may be a view of it. */
    @SuppressWarnings("unchecked") // both are values of the same field
    public static void run(Object original, Object restored) {
        if (original instanceof Map<?, ?>) {
            var map = (Map<Object, Object>) original;
            var keys = ((Map<?, ?>) restored).keySet().toArray();
            var values = ((Map<?, ?>) restored).values().toArray();
            map.clear();
            for (int at = 0; at < keys.length; at++) {
                map.put(keys[at], values[at]);
            }
        } else {
            var collection = (Collection<Object>) original;
            var elements = Arrays.asList(((Collection<?>) restored).toArray());
            collection.clear();
            collection.addAll(elements);
        }
    }
}
