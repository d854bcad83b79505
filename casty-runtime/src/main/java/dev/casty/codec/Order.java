package dev.casty.codec;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Preserves the ordering of sorted collections. Comparators can't be serialized, but a case-insensitive {@code TreeMap}
 * that is declared as a {@code Map} must still treat {@code "Content-Type"} and {@code "content-type"} as the same key
 * after deserialization. The same applies to {@code BigDecimal} keys in natural order, which is inconsistent with
 * {@code equals}.
 *
 * <p>Such a collection is <em>marked</em> by a 32-bit header, although its size would fit in a shorter one. Versions
 * that predate marks read it like any other collection.
 */
final class Order {
    static final Comparator<String> IGNORING_CASE = String.CASE_INSENSITIVE_ORDER;

    /** The largest size that can be marked. Larger collections always need the 32-bit header. */
    private static final int MAX_MARKED = 0xffff;

    /** The kinds of warning that have been logged; there are four. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private Order() {}

    private static boolean isNatural(@Nullable Comparator<?> comparator) {
        return comparator == null || comparator == Comparator.naturalOrder();
    }

    /**
     * Returns whether to mark a sorted collection whose declared type is unsorted.
     *
     * @throws CodecException if its comparator would be lost, which would change which keys are equal
     */
    static boolean isMarked(
            Packer out, Object collection, int size, @Nullable Comparator<?> comparator, Codec<?> keys) {
        if (isRestorable(size, comparator, keys)) {
            return true;
        }
        if (!isNatural(comparator) && comparator != Comparator.reverseOrder() && !out.isOfField()) {
            throw lost(collection);
        }
        warnIfSignificant(out, size, comparator, keys);
        return false;
    }

    /** Returns whether to mark a map that is not a {@code SortedMap}, but may wrap one. */
    static boolean isMarkedView(Packer out, Map<?, ?> map, Codec<?> keys) {
        return mayNeedMark(keys) && !(map instanceof HashMap) && isMarkedView(out, map.keySet(), keys);
    }

    /**
     * Returns whether to mark a collection that is not a {@code SortedSet}, but may wrap one, as an unmodifiable view
     * or a durable actor's tracked collection does. The spliterator of a wrapper reveals the ordering.
     */
    static boolean isMarkedView(Packer out, Collection<?> collection, Codec<?> keys) {
        if (!mayNeedMark(keys) || !(collection instanceof Set) || collection instanceof HashSet) {
            return false;
        }
        var elements = collection.spliterator();
        if (!elements.hasCharacteristics(Spliterator.SORTED)) {
            return false;
        }
        if (isRestorable(collection.size(), elements.getComparator(), keys)) {
            return true;
        }
        warnIfSignificant(out, collection.size(), elements.getComparator(), keys);
        return false;
    }

    private static boolean mayNeedMark(Codec<?> keys) {
        return keys == Codecs.BIG_DECIMAL || keys == Codecs.STRING;
    }

    /** Returns whether an ordering disagrees with {@code equals}, and a mark can restore it. */
    private static boolean isRestorable(int size, @Nullable Comparator<?> comparator, Codec<?> keys) {
        return size <= MAX_MARKED && disagreesWithEquals(comparator, keys);
    }

    private static boolean disagreesWithEquals(@Nullable Comparator<?> comparator, Codec<?> keys) {
        return isNatural(comparator) ? keys == Codecs.BIG_DECIMAL : comparator == IGNORING_CASE;
    }

    /** Reports a collection that is too large to mark. Throwing would stop an actor whose state has merely grown. */
    private static void warnIfSignificant(Packer out, int size, @Nullable Comparator<?> comparator, Codec<?> keys) {
        if (out.isForComparison() || !disagreesWithEquals(comparator, keys)) {
            return;
        }
        var ordering = isNatural(comparator) ? "the natural order of BigDecimal" : "CASE_INSENSITIVE_ORDER";
        var remedy = out.isOfField()
                ? "It is an actor's field, so this is harmless if the constructor or the field's initializer creates"
                        + " it with that ordering"
                : isNatural(comparator) ? "Declare it as a SortedMap or SortedSet" : "Convert its keys to lower case";
        if (WARNED.add(ordering + remedy)) {
            LoggerFactory.getLogger(Order.class)
                    .warn(
                            "A collection of {} entries is serialized without its ordering, {}, which is kept only for"
                                    + " up to 65,535 entries. When it is read, its keys are compared with equals. {}."
                                    + " Further cases will not be logged",
                            size,
                            ordering,
                            remedy,
                            new CodecException("the collection was serialized here"));
        }
    }

    /**
     * Returns whether to mark a collection whose declared type is sorted. It is sorted again when it is read, so
     * reverse order would be lost and is rejected too.
     */
    static boolean isMarked(Object collection, int size, @Nullable Comparator<?> comparator) {
        if (isNatural(comparator)) {
            return false;
        }
        if (comparator != IGNORING_CASE || size > MAX_MARKED) {
            throw lost(collection);
        }
        return true;
    }

    private static CodecException lost(Object collection) {
        return new CodecException("a " + collection.getClass().getSimpleName()
                + " with a comparator is not serializable, because the comparator is code. Use natural order or, for"
                + " up to 65,535 strings, CASE_INSENSITIVE_ORDER; or keep it in a final field of the actor, whose"
                + " elements are restored in place");
    }

    /** Returns the comparator of a marked collection, or null for natural order. */
    @SuppressWarnings("unchecked") // keys that are not strings are rejected when they are added
    private static <K> @Nullable Comparator<K> ofMarked(Codec<K> keys) {
        return keys == Codecs.BIG_DECIMAL ? null : (Comparator<K>) IGNORING_CASE;
    }

    static <K, V> Map<K, V> markedMap(Codec<K> keys) {
        return new TreeMap<>(ofMarked(keys));
    }

    static <E> Set<E> markedSet(Codec<E> elements) {
        return new TreeSet<>(ofMarked(elements));
    }
}
