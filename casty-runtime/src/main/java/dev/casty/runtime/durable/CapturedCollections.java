package dev.casty.runtime.durable;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The collections in one field that pending callbacks may have captured. Restoring the field replaces them with copies, so a
 * later change to one of them would be lost. Confined to the actor's thread.
 */
final class CapturedCollections {
    private final Consumer<Consumer<Object>> forEachInField;
    private @Nullable Set<Object> replaced;

    CapturedCollections(Consumer<Consumer<Object>> forEachInField) {
        this.forEachInField = forEachInField;
    }

    /** Called before the field is restored. Only the first time counts, because the callbacks don't know the copies. */
    void beforeRestore() {
        if (replaced == null) {
            replaced = inField();
        }
    }

    boolean areReplaced() {
        return replaced != null;
    }

    /** Returns a test of whether a replaced collection has been changed since this call, and not put back into the field. */
    BooleanSupplier watch() {
        if (replaced == null) {
            return () -> false;
        }
        var before = new IdentityHashMap<Object, Object[]>();
        replaced.forEach(each -> before.put(each, contentsOf(each)));
        return () -> {
            before.entrySet().removeIf(each -> Arrays.equals(each.getValue(), contentsOf(each.getKey())));
            return !before.isEmpty() && !inField().containsAll(before.keySet());
        };
    }

    private Set<Object> inField() {
        var found = Collections.newSetFromMap(new IdentityHashMap<>());
        forEachInField.accept(found::add);
        return found;
    }

    private static Object[] contentsOf(Object collection) {
        return collection instanceof Map<?, ?> map
                ? Stream.concat(map.keySet().stream(), map.values().stream()).toArray()
                : ((Collection<?>) collection).toArray();
    }
}
