package dev.casty.tests.classes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The type of a collection or map in a generated actor.
 *
 * @param key the type of a map's keys; for a collection, the same as {@code element}
 */
record Container(Class<?> declared, Class<?> implementation, Element key, Element element) {
    static final List<Class<?>> LISTS =
            List.of(ArrayList.class, ArrayList.class, LinkedList.class, CopyOnWriteArrayList.class);
    static final List<Class<?>> SETS = List.of(HashSet.class, LinkedHashSet.class, TreeSet.class, EnumSet.class);
    static final List<Class<?>> QUEUES = List.of(ArrayDeque.class, LinkedList.class, PriorityQueue.class);
    static final List<Class<?>> MAPS = List.of(
            HashMap.class,
            LinkedHashMap.class,
            TreeMap.class,
            EnumMap.class,
            ConcurrentHashMap.class,
            ConcurrentSkipListMap.class);

    private static final List<Class<?>> DECLARED = List.of(
            Collection.class,
            SequencedCollection.class,
            List.class,
            ArrayList.class,
            LinkedList.class,
            Set.class,
            SequencedSet.class,
            SortedSet.class,
            NavigableSet.class,
            HashSet.class,
            LinkedHashSet.class,
            TreeSet.class,
            EnumSet.class,
            Queue.class,
            Deque.class,
            ArrayDeque.class,
            PriorityQueue.class,
            Map.class,
            SequencedMap.class,
            SortedMap.class,
            NavigableMap.class,
            HashMap.class,
            LinkedHashMap.class,
            TreeMap.class,
            EnumMap.class);

    /** The declared types whose edits Casty tracks, which makes them the most interesting. */
    private static final List<Class<?>> TRACKED = List.of(List.class, Set.class, Deque.class, Map.class);

    /** The implementations that Casty may put behind a wrapper. */
    private static final List<Class<?>> WRAPPED = List.of(
            ArrayList.class,
            ArrayList.class,
            ArrayList.class,
            LinkedList.class,
            ArrayDeque.class,
            HashSet.class,
            LinkedHashSet.class,
            TreeSet.class,
            HashMap.class,
            LinkedHashMap.class,
            TreeMap.class);

    private static final List<Class<?>> SORTED =
            List.of(TreeSet.class, TreeMap.class, ConcurrentSkipListMap.class, PriorityQueue.class);
    private static final List<Class<?>> UNORDERED =
            List.of(HashSet.class, HashMap.class, ConcurrentHashMap.class, PriorityQueue.class);

    /** Chooses one of the implementations, with any declared type that can hold it. */
    static Container choose(Part part, List<Class<?>> implementations) {
        Class<?> implementation = part.oneOf(implementations);
        // A priority queue behind an interface is among the risky features of Comparators.
        var supertypes = DECLARED.stream()
                .filter(each -> each.isAssignableFrom(implementation))
                .filter(each -> implementation != PriorityQueue.class || each == implementation)
                .toList();
        var tracked = supertypes.stream().filter(TRACKED::contains).toList();
        return of(part, part.oneOf(tracked.isEmpty() || part.oneIn(2) ? supertypes : tracked), implementation);
    }

    /** Chooses among the combinations that most programs use. */
    static Container usual(Part part) {
        return switch (part.oneOf(List.of(0, 1, 2, 3))) {
            case 0 -> of(part, List.class, ArrayList.class);
            case 1 -> of(part, Set.class, part.oneIn(2) ? HashSet.class : LinkedHashSet.class);
            case 2 -> of(part, Deque.class, ArrayDeque.class);
            default -> of(part, Map.class, part.oneIn(2) ? HashMap.class : LinkedHashMap.class);
        };
    }

    /** Chooses a type whose edits Casty can track, with elements of which two exceed the size that is written whole. */
    static Container large(Part part) {
        Class<?> declared = part.oneOf(List.of(
                List.class, List.class, Map.class, Map.class, Set.class, Deque.class, Queue.class, Collection.class));
        Class<?> implementation =
                part.oneOf(WRAPPED.stream().filter(declared::isAssignableFrom).toList());
        part.variant(declared.getSimpleName() + " = " + implementation.getSimpleName());
        List<Element> elements;
        if (implementation == TreeSet.class) {
            elements = List.of(Element.LONG_STRING);
        } else if (Set.class.isAssignableFrom(implementation)) {
            elements = List.of(Element.LONG_STRING, Element.OFFER);
        } else {
            elements = List.of(Element.LONG_STRING, Element.LONG_STRING, Element.OFFER, Element.OFFER, Element.BASKET);
        }
        var element = part.oneOf(elements).declareIn(part);
        part.variant(part.expand(element.type()));
        return new Container(declared, implementation, declared == Map.class ? Element.STRING : element, element);
    }

    /** Chooses and declares element types that the implementation can hold. */
    static Container of(Part part, Class<?> declared, Class<?> implementation) {
        part.variant(declared.getSimpleName() + " = " + implementation.getSimpleName());
        boolean isMap = Map.class.isAssignableFrom(implementation);
        boolean isSorted = SORTED.contains(implementation);
        Element key;
        if (implementation == EnumSet.class || implementation == EnumMap.class) {
            key = Element.ENUM.declareIn(part);
        } else if (isMap || isSorted || Set.class.isAssignableFrom(implementation)) {
            key = part.oneOf(isSorted ? Element.COMPARABLE : Element.IMMUTABLE).declareIn(part);
        } else {
            key = Element.any(part);
        }
        return new Container(declared, implementation, key, isMap ? Element.any(part) : key);
    }

    boolean is(Class<?> type) {
        return type.isAssignableFrom(declared);
    }

    /** Returns whether the implementation defines an iteration order. */
    boolean isOrdered() {
        return !UNORDERED.contains(implementation);
    }

    String type() {
        return declared.getSimpleName() + "<" + (is(Map.class) ? key.type() + ", " : "") + element.type() + ">";
    }

    String create() {
        if (implementation == EnumSet.class) {
            return "EnumSet.noneOf(" + key.type() + ".class)";
        }
        return create(implementation == EnumMap.class ? key.type() + ".class" : "");
    }

    String create(String arguments) {
        return "new " + implementation.getSimpleName() + "<>(" + arguments + ")";
    }

    /** Returns a statement that adds the element for {@code n}. */
    String add(String target) {
        return target + (is(Map.class) ? ".put(" + key.value() + ", " : ".add(") + element.value() + ");";
    }

    /** Returns a statement that adds three elements. */
    String fill(String target) {
        return "for (int i : new int[] {5, 0, 3}) { int n = i; " + add(target) + " }";
    }

    /** Returns an expression for the contents, in their order if that is defined. */
    String show(String target) {
        var elements = target + (is(Map.class) ? ".entrySet()" : "") + ".stream().map(String::valueOf)";
        return elements + (isOrdered() ? "" : ".sorted()") + ".toList()";
    }
}
