package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.Codecs;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A collection class under test. Hash tables are presized, so that their order doesn't depend on how they grew.
 *
 * @param create creates a collection from its elements, or a map from its entries
 */
record CollectionKind<T>(
        String name,
        Operations<T> operations,
        Function<Collection<Object>, T> create,
        UnaryOperator<T> record,
        Function<T, Collection<Object>> contents) {
    private static final int CAPACITY = 64;

    private static final Codec<Object> NUMBER = Calls.cast(Codecs.INTEGER);
    private static final Codec<Object> TEXT = Calls.cast(Codecs.STRING);

    static final List<CollectionKind<?>> ALL = Stream.<CollectionKind<?>>of(
                    map("HashMap", new HashMap<>(CAPACITY), UnaryOperator.identity()),
                    map("LinkedHashMap", new LinkedHashMap<>(), UnaryOperator.identity())
                            .calledBy(OrderedCalls.SEQUENCED_MAP),
                    map("TreeMap", new TreeMap<>(), UnaryOperator.identity()).calledBy(OrderedCalls.NAVIGABLE_MAP),
                    map("reversed TreeMap", new TreeMap<>(Collections.reverseOrder()), UnaryOperator.identity()),
                    map("ConcurrentHashMap", new ConcurrentHashMap<>(CAPACITY), UnaryOperator.identity()),
                    map("ConcurrentSkipListMap", new ConcurrentSkipListMap<>(), UnaryOperator.identity()),
                    map("AbstractMap", new HashMap<>(), Bare::new),
                    map("Map.of", new ConcurrentSkipListMap<>(), Map::copyOf),
                    map("unmodifiable map", new HashMap<>(CAPACITY), Collections::unmodifiableMap),
                    list("ArrayList", ArrayList::new),
                    list("LinkedList", LinkedList::new),
                    list("Vector", Vector::new),
                    list("CopyOnWriteArrayList", CopyOnWriteArrayList::new),
                    list("Arrays.asList", elements -> Arrays.asList(elements.toArray())),
                    list("AbstractList", BareList::new),
                    list(
                            "List.of",
                            elements -> elements.stream()
                                    .filter(each -> each != null)
                                    .toList()),
                    list("unmodifiable list", elements -> Collections.unmodifiableList(new ArrayList<>(elements))),
                    set("HashSet", elements -> filled(new HashSet<>(CAPACITY), elements)),
                    set("LinkedHashSet", LinkedHashSet::new).calledBy(OrderedCalls.SEQUENCED_SET),
                    set("TreeSet", elements -> filled(new TreeSet<>(), elements))
                            .calledBy(OrderedCalls.NAVIGABLE_SET),
                    set("concurrent set", elements -> filled(ConcurrentHashMap.newKeySet(CAPACITY), elements)),
                    set("CopyOnWriteArraySet", CopyOnWriteArraySet::new),
                    set("Set.of", elements -> Set.copyOf(filled(new TreeSet<>(), elements))),
                    set("unmodifiable set", elements -> Collections.unmodifiableSet(new HashSet<>(elements))),
                    deque("ArrayDeque", elements -> filled(new ArrayDeque<>(), elements)),
                    deque("LinkedList as a deque", LinkedList::new).calledBy(OrderedCalls.LINKED_LIST),
                    deque("ConcurrentLinkedDeque", elements -> filled(new ConcurrentLinkedDeque<>(), elements)),
                    deque("bounded deque", elements -> filled(new LinkedBlockingDeque<>(9), elements)))
            .toList();

    /** Uses the empty map only as a prototype. */
    private static CollectionKind<Map<Object, Object>> map(
            String name, Map<Object, Object> empty, UnaryOperator<Map<Object, Object>> finish) {
        return new CollectionKind<>(
                name,
                Calls.MAP,
                entries -> finish.apply(filled(like(empty), entries)),
                map -> TrackedCollection.ofMap(map, NUMBER, TEXT),
                map -> Calls.cast(map.entrySet()));
    }

    private static Map<Object, Object> like(Map<Object, Object> empty) {
        return switch (empty) {
            case LinkedHashMap<Object, Object> _ -> new LinkedHashMap<>();
            case HashMap<Object, Object> _ -> new HashMap<>(CAPACITY);
            case TreeMap<Object, Object> tree -> new TreeMap<>(tree.comparator());
            case ConcurrentHashMap<Object, Object> _ -> new ConcurrentHashMap<>(CAPACITY);
            default -> new ConcurrentSkipListMap<>();
        };
    }

    private static Map<Object, Object> filled(Map<Object, Object> map, Collection<Object> entries) {
        for (var each : entries) {
            Map.Entry<Object, Object> entry = Calls.cast(each);
            Calls.result(() -> map.put(entry.getKey(), entry.getValue())); // some maps reject null
        }
        return map;
    }

    private static <C extends Collection<Object>> C filled(C collection, Collection<Object> elements) {
        for (var each : elements) {
            if (each != null || collection instanceof HashSet) {
                if (!(collection instanceof LinkedBlockingDeque<?> bounded) || bounded.remainingCapacity() > 0) {
                    collection.add(each);
                }
            }
        }
        return collection;
    }

    private static CollectionKind<List<Object>> list(String name, Function<Collection<Object>, List<Object>> create) {
        return new CollectionKind<>(
                name, Calls.LIST, create, list -> TrackedCollection.ofList(list, NUMBER), list -> list);
    }

    private static CollectionKind<Set<Object>> set(String name, Function<Collection<Object>, Set<Object>> create) {
        return new CollectionKind<>(name, Calls.SET, create, set -> TrackedCollection.ofSet(set, NUMBER), set -> set);
    }

    private static CollectionKind<Deque<Object>> deque(
            String name, Function<Collection<Object>, Deque<Object>> create) {
        return new CollectionKind<>(
                name, Calls.DEQUE, create, deque -> TrackedCollection.ofDeque(deque, NUMBER), deque -> deque);
    }

    /** Calls the collection through further interfaces. */
    private CollectionKind<T> calledBy(Operations<?> all) {
        return new CollectionKind<>(name, Calls.cast(all), create, record, contents);
    }

    boolean isMap() {
        return create.apply(List.of()) instanceof Map;
    }

    @Override
    public String toString() {
        return name;
    }

    /** A map that relies on the inherited default methods. */
    private static final class Bare extends AbstractMap<Object, Object> {
        private final Map<Object, Object> entries;

        Bare(Map<Object, Object> entries) {
            this.entries = entries;
        }

        @Override
        public Set<Entry<Object, Object>> entrySet() {
            return entries.entrySet();
        }

        @Override
        public Object put(Object key, Object value) {
            return entries.put(key, value);
        }
    }

    /** A list that relies on the inherited default methods, which work one element at a time. */
    private static final class BareList extends AbstractList<Object> {
        private final List<Object> elements;

        BareList(Collection<Object> elements) {
            this.elements = new ArrayList<>(elements);
        }

        @Override
        public Object get(int index) {
            return elements.get(index);
        }

        @Override
        public Object set(int index, Object element) {
            return elements.set(index, element);
        }

        @Override
        public void add(int index, Object element) {
            elements.add(index, element);
            modCount++;
        }

        @Override
        public Object remove(int index) {
            Object removed = elements.remove(index);
            modCount++;
            return removed;
        }

        @Override
        public int size() {
            return elements.size();
        }
    }
}
