package dev.casty.runtime.durable.tracked.compared;

import dev.casty.runtime.durable.tracked.watched.ElementEncoder;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The rule behind a collection's iteration order, which determines how its edits identify an element.
 *
 * @param comparator null for natural order, and for a collection that is not sorted
 */
record Ordering(Kind kind, @Nullable Comparator<?> comparator) {

    private static final Set<Class<?>> HASH_TABLES =
            Set.of(HashMap.class, HashSet.class, ConcurrentHashMap.class, ConcurrentHashMap.KeySetView.class);

    enum Kind {
        /** Edits have indexes. In all other collections, they have keys. */
        POSITION,
        /** Edits must reproduce the order. This is assumed for every unknown set or map. */
        INSERTION,
        HASH,
        SORTED,
        /** The codec rejects the collection. */
        IDENTITY
    }

    static Ordering of(Object collection, FieldContents.Kind declared) {
        boolean isKeyed = declared == FieldContents.Kind.MAP || declared == FieldContents.Kind.SET;
        var keys = collection instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) collection;
        if (collection instanceof PriorityQueue<?> queue) {
            return new Ordering(Kind.SORTED, queue.comparator());
        } else if (!(keys instanceof Set) || (!isKeyed && declared != FieldContents.Kind.OTHER)) {
            return new Ordering(Kind.POSITION, null);
        } else if (collection instanceof IdentityHashMap) {
            return new Ordering(Kind.IDENTITY, null);
        } else if (HASH_TABLES.contains(collection.getClass()) || ElementEncoder.isImmutable(collection)) {
            return new Ordering(Kind.HASH, null);
        } else if (collection instanceof EnumMap || collection instanceof EnumSet) {
            return new Ordering(Kind.SORTED, null);
        }
        var elements = keys.spliterator(); // reveals the ordering behind a view too
        return elements.hasCharacteristics(Spliterator.SORTED)
                ? new Ordering(Kind.SORTED, elements.getComparator())
                : new Ordering(isKeyed ? Kind.INSERTION : Kind.POSITION, null);
    }

    boolean isSorted() {
        return kind == Kind.SORTED;
    }

    /** Whether edits can turn a stored collection with the earlier ordering into one with this ordering. */
    boolean canFollow(Ordering earlier) {
        return equals(earlier) || (kind == Kind.HASH && earlier.kind == Kind.INSERTION);
    }
}
