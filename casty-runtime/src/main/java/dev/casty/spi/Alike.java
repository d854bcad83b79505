package dev.casty.spi;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Creates an empty collection with the same class, ordering and constraints as a given one. A constructor may assign a
 * shared collection to a field, such as a constant or an argument that several actors receive, so recovery fills a
 * similar collection instead of modifying that one.
 */
final class Alike {
    /** The JDK's views of a map that can be cleared, which clears the map, but can't be filled again. */
    private static final Pattern VIEW = Pattern.compile("java\\.util\\.\\w+\\$\\w*(KeySet|Values|EntrySet)");

    private static final Class<?> FIXED_SIZE = Arrays.asList().getClass();

    private static final Map<Class<?>, Supplier<Object>> UNCLONEABLE = Map.of(
            ConcurrentHashMap.class,
            ConcurrentHashMap::new,
            ConcurrentLinkedDeque.class,
            ConcurrentLinkedDeque::new,
            ConcurrentLinkedQueue.class,
            ConcurrentLinkedQueue::new,
            CopyOnWriteArraySet.class,
            CopyOnWriteArraySet::new,
            ConcurrentHashMap.KeySetView.class,
            ConcurrentHashMap::newKeySet,
            synchronizedList().getClass(),
            Alike::synchronizedList);

    private Alike() {}

    /** Like {@link #filled}, but returns {@code read} itself if {@code kept} is not suitable. */
    static <C> C filledOr(C kept, C read, boolean inPlace) {
        boolean isSuitable = !isEmptyForever(kept) && !isView(kept) && !hasOrderOfItsOwn(read, kept);
        return Objects.requireNonNullElse(isSuitable ? filled(kept, read, inPlace) : null, read);
    }

    private static boolean isView(Object collection) {
        var name = collection.getClass().getName();
        return name.contains("$") && VIEW.matcher(name).matches();
    }

    /**
     * Returns a collection or map like {@code kept} with the contents of {@code read}, or null if it can't hold them.
     */
    @SuppressWarnings("unchecked") // both are values of the same field
    static <C> @Nullable C filled(C kept, Object read, boolean inPlace) {
        try {
            if (kept instanceof Map<?, ?> map) {
                var own = (Map<Object, Object>) (inPlace ? map : anotherLike(map));
                own.clear();
                own.putAll((Map<?, ?>) read);
                return own.size() == ((Map<?, ?>) read).size() ? (C) own : null;
            }
            var own = (Collection<Object>) (inPlace ? kept : anotherLike(kept));
            if (!inPlace) {
                own.clear();
            }
            replace(own, (Collection<?>) read);
            return own.size() == ((Collection<?>) read).size() ? (C) own : null;
        } catch (RuntimeException _) { // unmodifiable, or rejects some elements
            return null;
        }
    }

    /** Replaces the elements. A list that keeps its size isn't modified structurally, so its sublists stay valid. */
    static <E extends @Nullable Object> void replace(Collection<E> kept, Collection<? extends E> read) {
        boolean isSettable = kept instanceof ArrayList || kept instanceof LinkedList || kept.getClass() == FIXED_SIZE;
        if (isSettable && kept instanceof List<E> list && list.size() == read.size()) {
            var positions = list.listIterator();
            for (E each : read) {
                positions.next();
                positions.set(each);
            }
        } else {
            kept.clear();
            kept.addAll(read);
        }
    }

    /** Returns another collection or map of the same kind, or the argument itself if it is not of a known JDK class. */
    private static Object anotherLike(Object collection) {
        return switch (collection) {
            case ArrayList<?> list -> list.clone();
            case LinkedList<?> list -> list.clone();
            case ArrayDeque<?> deque -> deque.clone();
            case HashSet<?> set -> set.clone();
            case TreeSet<?> set -> set.clone();
            case PriorityQueue<?> queue when queue.getClass() == PriorityQueue.class -> new PriorityQueue<>(queue);
            case EnumSet<?> set -> set.clone();
            case Vector<?> list -> list.clone();
            case CopyOnWriteArrayList<?> list -> list.clone();
            case ConcurrentSkipListSet<?> set -> set.clone();
            case HashMap<?, ?> hash -> hash.clone();
            case TreeMap<?, ?> tree -> tree.clone();
            case EnumMap<?, ?> byEnum -> byEnum.clone();
            case Hashtable<?, ?> table -> table.clone();
            case ConcurrentSkipListMap<?, ?> sorted -> sorted.clone();
            default ->
                UNCLONEABLE
                        .getOrDefault(collection.getClass(), () -> collection)
                        .get();
        };
    }

    private static List<Object> synchronizedList() {
        return Collections.synchronizedList(new ArrayList<>());
    }

    /**
     * Returns whether both collections have the same elements, and also the same order unless {@code kept} is a set.
     */
    static boolean holdsSame(Collection<?> kept, Collection<?> read) {
        return kept instanceof Set<?> set
                ? set.equals(new HashSet<>(read))
                : new ArrayList<>(kept).equals(new ArrayList<>(read));
    }

    /**
     * Returns whether the recovered collection has an ordering that the constructor's collection lacks, which means
     * that the actor assigned it to the field later.
     */
    private static boolean hasOrderOfItsOwn(Object collection, Object kept) {
        return isSorted(collection)
                && (!isSorted(kept) || (comparator(kept) == null && comparator(collection) != null));
    }

    private static boolean isSorted(Object collection) {
        return collection instanceof SortedMap<?, ?> || collection instanceof SortedSet<?>;
    }

    static @Nullable Comparator<?> comparator(Object collection) {
        return switch (collection) {
            case SortedMap<?, ?> map -> map.comparator();
            case SortedSet<?> set -> set.comparator();
            case PriorityQueue<?> queue -> queue.comparator();
            default -> null;
        };
    }

    /**
     * Detects {@code Collections.emptyList()} and its relatives, which accept {@code clear()} and an empty
     * {@code addAll} but reject any element.
     */
    private static boolean isEmptyForever(Object collection) {
        return collection.getClass().getName().startsWith("java.util.Collections$Empty");
    }
}
