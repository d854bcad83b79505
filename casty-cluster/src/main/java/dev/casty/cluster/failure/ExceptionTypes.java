package dev.casty.cluster.failure;

import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ExceptionType;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The registry of serializable exception types: those of the JDK, those of Casty, and those that the application's
 * actors are known to throw. Thread-safe.
 */
final class ExceptionTypes {
    private final TypeIndex actors;
    private volatile Snapshot snapshot;

    ExceptionTypes(TypeIndex actors) {
        this.actors = actors;
        snapshot = Snapshot.of(actors);
    }

    /**
     * A snapshot of the registry.
     *
     * @param actors the number of actor types that it covers
     */
    private record Snapshot(int actors, Map<Class<?>, ExceptionType<?>> byClass, Map<String, ExceptionType<?>> byName) {
        /** Visits actors in sorted order, so that all nodes choose the same codec if an exception has several. */
        static Snapshot of(TypeIndex index) {
            var all = new Snapshot(index.size(), new HashMap<>(), new HashMap<>());
            JdkExceptions.all().forEach(all::add);
            CastyExceptions.all().forEach(all::add);
            all.byName.put(FailureAttributes.TYPE.stableName(), FailureAttributes.TYPE);
            new TreeMap<>(index.all())
                    .values()
                    .forEach(each -> each.codecs().exceptions().forEach(all::add));
            return all;
        }

        private void add(ExceptionType<?> type) {
            if (!byName.containsKey(type.stableName()) && byClass.putIfAbsent(type.type(), type) == null) {
                byName.put(type.stableName(), type);
            }
        }
    }

    /** Rebuilds the snapshot if necessary, because some actor types are loaded only when first looked up by name. */
    private Snapshot snapshot() {
        var all = snapshot;
        if (all.actors != actors.size()) {
            all = Snapshot.of(actors);
            snapshot = all;
        }
        return all;
    }

    /** Returns the type for exactly this class, or null if it is not serializable. */
    @Nullable
    ExceptionType<?> of(Class<?> type) {
        return snapshot().byClass.get(type);
    }

    /** Returns the type with this stable name, or null if it is unknown. */
    @Nullable
    ExceptionType<?> named(String name) {
        return snapshot().byName.get(name);
    }
}
