package dev.casty.tests.classes;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Features whose collections are sorted by a comparator. */
final class Comparators {
    private static final List<Class<?>> SORTED = List.of(
            SortedMap.class,
            NavigableMap.class,
            TreeMap.class,
            SortedSet.class,
            NavigableSet.class,
            TreeSet.class,
            PriorityQueue.class);
    private static final List<Class<?>> UNSORTED =
            List.of(Map.class, SequencedMap.class, Set.class, SequencedSet.class, Collection.class, Queue.class);

    /** Has keys that differ only in case. */
    private static final Element MIXED_CASE = new Element("String", "(n % 2 == 0 ? \"k\" : \"K\") + n / 3", "", "");

    private Comparators() {}

    static void inSortedType(Part part) {
        duringConstruction(part, SORTED);
    }

    static void inUnsortedType(Part part) {
        duringConstruction(part, UNSORTED);
    }

    private static void duringConstruction(Part part, List<Class<?>> types) {
        if (part.variant("own comparator", "own comparator", "constructor argument")
                .equals("own comparator")) {
            var place = Place.early(part);
            var sorted = sorted(part, types);
            part.field(place, place.modifier(part) + sorted.container().type(), "items#", sorted.create());
            addOperations(part, sorted.container());
            return;
        }
        part.moveToActor();
        var container = container(part, types);
        part.actor().constructorParameters.add(part.expand("Comparator<Object> order#"));
        var type = Place.CONSTRUCTOR.modifier(part) + container.type();
        part.field(Place.CONSTRUCTOR, type, "items#", container.create("order#"));
        addOperations(part, container);
    }

    static void inHandler(Part part) {
        var kind = part.variant("first value", "replaces natural order", "replaces the same comparator");
        var place = kind.equals("first value") ? Place.choose(part, Place.HANDLER, Place.ON_START) : Place.INITIALIZER;
        var sorted = sorted(part, part.oneIn(2) ? SORTED : UNSORTED);
        var container = sorted.container();
        var initial = kind.equals("replaces natural order") ? container.create() : sorted.create();
        part.field(place, container.type(), "items#", initial);
        if (place == Place.INITIALIZER) {
            part.operations("if (n < 6) items# = " + sorted.create() + ";");
        }
        addOperations(part, container);
    }

    static void nested(Part part) {
        var kind = part.variant("map value", "record component");
        var sorted = sorted(part, part.oneIn(2) ? SORTED : UNSORTED);
        var container = sorted.container();
        if (kind.equals("map value")) {
            part.member("~Map<Integer, " + container.type() + "> items# = new TreeMap<>();");
            part.operations(container.add("items#.computeIfAbsent(n % 2, k -> " + sorted.create() + ")"));
            part.show("items#.values().stream().map(each -> " + container.show("each") + ").toList()");
        } else {
            part.member("~record Ranking#(" + container.type() + " entries) {}");
            part.member("~Ranking# items# = new Ranking#(" + sorted.create() + ");");
            Operations.addTo(part, container, "items#.entries()");
        }
    }

    private record Sorted(Container container, String comparator) {
        String create() {
            return container.create(comparator);
        }
    }

    private static Sorted sorted(Part part, List<Class<?>> types) {
        var container = container(part, types);
        var key = container.key().type();
        var kind = part.variant("reverse order", "lambda", "comparing", "case-insensitive", "no comparator");
        // The order of equal elements in a priority queue is undefined.
        if (kind.equals("case-insensitive") && container.implementation() != PriorityQueue.class) {
            var element = container.is(Map.class) ? container.element() : MIXED_CASE;
            return new Sorted(
                    new Container(container.declared(), container.implementation(), MIXED_CASE, element),
                    "String.CASE_INSENSITIVE_ORDER");
        }
        return new Sorted(
                container,
                switch (kind) {
                    case "lambda" -> "(" + key + " a, " + key + " b) -> b.compareTo(a)";
                    case "comparing" -> "Comparator.comparing((" + key + " e) -> e.toString()).reversed()";
                    case "no comparator" -> "";
                    default -> "Comparator.<" + key + ">reverseOrder()";
                });
    }

    private static Container container(Part part, List<Class<?>> types) {
        Class<?> declared = part.oneOf(types);
        if (Queue.class.isAssignableFrom(declared)) {
            return Container.of(part, declared, PriorityQueue.class);
        }
        return Container.of(part, declared, Map.class.isAssignableFrom(declared) ? TreeMap.class : TreeSet.class);
    }

    private static void addOperations(Part part, Container container) {
        part.operations(container.add("items#"));
        Operations.addTo(part, container, "items#");
        if (container.is(Queue.class)) {
            part.show("items#.peek()");
        }
    }
}
