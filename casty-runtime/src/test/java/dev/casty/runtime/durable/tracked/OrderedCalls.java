package dev.casty.runtime.durable.tracked;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.RandomAccess;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tables of calls for the interfaces that a standard collection has in addition to its field's type. A view is called
 * through every interface that it has, and its result starts with those interfaces and its serialized form.
 */
final class OrderedCalls {
    static final Operations<SequencedCollection<Object>> SEQUENCED = new Operations<SequencedCollection<Object>>(
                    SequencedCollection.class)
            .with(Calls.COLLECTION)
            .read("getFirst()", (c, in) -> c.getFirst())
            .read("getLast()", (c, in) -> c.getLast())
            .edit("Entry.setValue", (c, in) -> setValue(in.chance(2) ? c.getFirst() : c.getLast(), in))
            .edit("addFirst(Object)", (c, in) -> {
                c.addFirst(in.element());
                return null;
            })
            .edit("addLast(Object)", (c, in) -> {
                c.addLast(in.element());
                return null;
            })
            .edit("removeFirst()", (c, in) -> c.removeFirst())
            .edit("removeLast()", (c, in) -> c.removeLast())
            .edit("reversed()", (c, in) -> view(c.reversed(), in));

    static final Operations<SequencedSet<Object>> SEQUENCED_SET = new Operations<SequencedSet<Object>>(
                    SequencedSet.class)
            .with(SEQUENCED)
            .read("hashCode()", (c, in) -> c.hashCode());

    static final Operations<NavigableSet<Object>> NAVIGABLE_SET = new Operations<NavigableSet<Object>>(
                    NavigableSet.class)
            .with(SEQUENCED_SET)
            .read("comparator()", (s, in) -> s.comparator())
            .read("first()", (s, in) -> s.first())
            .read("last()", (s, in) -> s.last())
            .read("lower(Object)", (s, in) -> s.lower(in.element()))
            .read("floor(Object)", (s, in) -> s.floor(in.element()))
            .read("ceiling(Object)", (s, in) -> s.ceiling(in.element()))
            .read("higher(Object)", (s, in) -> s.higher(in.element()))
            .edit("pollFirst()", (s, in) -> s.pollFirst())
            .edit("pollLast()", (s, in) -> s.pollLast())
            .edit("descendingIterator()", (s, in) -> Calls.walk(Calls.ITERATOR, s.descendingIterator(), in))
            .edit("descendingSet()", (s, in) -> view(s.descendingSet(), in))
            .edit("headSet(Object)", (s, in) -> view(s.headSet(in.element()), in))
            .edit("headSet(Object, boolean)", (s, in) -> view(s.headSet(in.element(), in.chance(2)), in))
            .edit("tailSet(Object)", (s, in) -> view(s.tailSet(in.element()), in))
            .edit("tailSet(Object, boolean)", (s, in) -> view(s.tailSet(in.element(), in.chance(2)), in))
            .edit("subSet(Object, Object)", (s, in) -> view(s.subSet(in.element(), in.element()), in))
            .edit(
                    "subSet(Object, boolean, Object, boolean)",
                    (s, in) -> view(s.subSet(in.element(), in.chance(2), in.element(), in.chance(2)), in));

    static final Operations<SequencedMap<Object, Object>> SEQUENCED_MAP = new Operations<SequencedMap<Object, Object>>(
                    SequencedMap.class)
            .with(Calls.MAP)
            .read("firstEntry()", (m, in) -> m.firstEntry())
            .read("lastEntry()", (m, in) -> m.lastEntry())
            .edit("Entry.setValue", (m, in) -> setValue(in.chance(2) ? m.firstEntry() : m.lastEntry(), in))
            .edit("pollFirstEntry()", (m, in) -> m.pollFirstEntry())
            .edit("pollLastEntry()", (m, in) -> m.pollLastEntry())
            .edit("putFirst(Object, Object)", (m, in) -> m.putFirst(in.element(), Calls.value(in.random)))
            .edit("putLast(Object, Object)", (m, in) -> m.putLast(in.element(), Calls.value(in.random)))
            .edit("reversed()", (m, in) -> view(m.reversed(), in))
            .edit("keySet()", (m, in) -> view(m.keySet(), in))
            .edit("values()", (m, in) -> view(m.values(), in.with(Calls::value)))
            .edit("entrySet()", (m, in) -> view(m.entrySet(), in.with(Calls::entry)))
            .edit("sequencedKeySet()", (m, in) -> view(m.sequencedKeySet(), in))
            .edit("sequencedValues()", (m, in) -> view(m.sequencedValues(), in.with(Calls::value)))
            .edit("sequencedEntrySet()", (m, in) -> view(m.sequencedEntrySet(), in.with(Calls::entry)));

    static final Operations<NavigableMap<Object, Object>> NAVIGABLE_MAP = new Operations<NavigableMap<Object, Object>>(
                    NavigableMap.class)
            .with(SEQUENCED_MAP)
            .read("comparator()", (m, in) -> m.comparator())
            .read("firstKey()", (m, in) -> m.firstKey())
            .read("lastKey()", (m, in) -> m.lastKey())
            .read("lowerKey(Object)", (m, in) -> m.lowerKey(in.element()))
            .read("floorKey(Object)", (m, in) -> m.floorKey(in.element()))
            .read("ceilingKey(Object)", (m, in) -> m.ceilingKey(in.element()))
            .read("higherKey(Object)", (m, in) -> m.higherKey(in.element()))
            .read("lowerEntry(Object)", (m, in) -> m.lowerEntry(in.element()))
            .read("floorEntry(Object)", (m, in) -> m.floorEntry(in.element()))
            .read("ceilingEntry(Object)", (m, in) -> m.ceilingEntry(in.element()))
            .read("higherEntry(Object)", (m, in) -> m.higherEntry(in.element()))
            .edit("navigableKeySet()", (m, in) -> view(m.navigableKeySet(), in))
            .edit("descendingKeySet()", (m, in) -> view(m.descendingKeySet(), in))
            .edit("descendingMap()", (m, in) -> view(m.descendingMap(), in))
            .edit("headMap(Object)", (m, in) -> view(m.headMap(in.element()), in))
            .edit("headMap(Object, boolean)", (m, in) -> view(m.headMap(in.element(), in.chance(2)), in))
            .edit("tailMap(Object)", (m, in) -> view(m.tailMap(in.element()), in))
            .edit("tailMap(Object, boolean)", (m, in) -> view(m.tailMap(in.element(), in.chance(2)), in))
            .edit("subMap(Object, Object)", (m, in) -> view(m.subMap(in.element(), in.element()), in))
            .edit(
                    "subMap(Object, boolean, Object, boolean)",
                    (m, in) -> view(m.subMap(in.element(), in.chance(2), in.element(), in.chance(2)), in));

    /** For a {@code LinkedList} and its reversed view, which are lists too. */
    static final Operations<Deque<Object>> LINKED_LIST = new Operations<Deque<Object>>(Deque.class)
            .with(Calls.DEQUE)
            .with(Calls.<Operations<Deque<Object>>>cast(Calls.LIST))
            .without("reversed()")
            .edit("reversed()", (c, in) -> view(c.reversed(), in))
            .edit("subList(int, int)", (c, in) -> traits(((List<?>) c).subList(0, 0)));

    private OrderedCalls() {}

    private static Object setValue(Object element, RandomArguments in) {
        return element instanceof Map.Entry
                ? Calls.<Map.Entry<Object, Object>>cast(element).setValue(Calls.value(in.random))
                : element;
    }

    private static Object view(Object view, RandomArguments in) {
        Operations<Object> operations = Calls.cast(operationsOf(view));
        return Arrays.asList(traits(view), Calls.several(operations, view, in.withoutTarget()));
    }

    private static Operations<?> operationsOf(Object view) {
        return switch (view) {
            case NavigableMap<?, ?> _ -> NAVIGABLE_MAP;
            case SequencedMap<?, ?> _ -> SEQUENCED_MAP;
            case NavigableSet<?> _ -> NAVIGABLE_SET;
            case SequencedSet<?> _ -> SEQUENCED_SET;
            case Set<?> _ -> Calls.SET;
            case Deque<?> _ -> LINKED_LIST;
            case SequencedCollection<?> _ -> SEQUENCED;
            default -> Calls.COLLECTION;
        };
    }

    /** Returns the interfaces of a collection or map, and what Java serialization makes of it. */
    static List<Object> traits(Object collection) {
        var interfaces = Stream.of(
                        Collection.class,
                        SequencedCollection.class,
                        List.class,
                        RandomAccess.class,
                        Deque.class,
                        Set.class,
                        SequencedSet.class,
                        NavigableSet.class,
                        Map.class,
                        SequencedMap.class,
                        NavigableMap.class)
                .filter(each -> each.isInstance(collection))
                .toList();
        return List.of(interfaces, serialized(collection));
    }

    private static String serialized(Object collection) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(collection);
        } catch (IOException _) {
            return "not serializable";
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            var copy = in.readObject();
            return copy.getClass().getName() + copy;
        } catch (IOException | ClassNotFoundException e) {
            throw new AssertionError("a serialized collection must be readable", e);
        }
    }
}
