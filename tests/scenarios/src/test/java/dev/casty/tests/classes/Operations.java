package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The operations that handlers apply to collections. None throws, and none depends on an undefined iteration order. In
 * the templates, {@code $c} is the collection, {@code $k} a key, {@code $v} an element, and {@code $p} a test of the
 * element or key {@code e}.
 */
final class Operations {
    private static final int CHOSEN = 3;
    static final String TEST = "Math.floorMod(e.toString().hashCode(), 4) == n % 4";

    private Operations() {}

    /** Shows the collection, and adds the operations of {@link #choose}. */
    static void addTo(Part part, Container container, String target) {
        part.operations(choose(part, container, target));
        part.show(container.show(target));
    }

    /** Returns an insertion, a mutation of an element if there can be one, and a few other operations. */
    static List<String> choose(Part part, Container container, String target) {
        var available = container.is(Map.class) ? ofMap(container) : ofCollection(container);
        var chosen = new ArrayList<>(List.of(container.add("$c")));
        for (int i = 0; i < CHOSEN; i++) {
            chosen.add(part.oneOf(available));
        }
        if (container.element().isMutable()) {
            var mutation = container.element().mutation();
            chosen.add(
                    container.is(Map.class)
                            ? "var e = $c.computeIfAbsent($k, absent -> $v); " + mutation
                            : "$c.stream().skip(n % 2).findFirst().ifPresent(e -> { " + mutation + " });");
        }
        return chosen.stream()
                .map(each -> each.replace("$c", target)
                        .replace("$k", container.key().value())
                        .replace("$v", container.element().value())
                        .replace("$p", TEST))
                .toList();
    }

    private static List<String> ofCollection(Container container) {
        var all = new ArrayList<>(List.of(
                "$c.add($v)",
                "$c.addAll(List.of($v))",
                "$c.removeIf(e -> $p)",
                "if (n < 4) $c.clear();",
                "$c.retainAll($c.stream().filter(e -> !($p)).toList());"));
        // Some mutable elements are compared by identity, which no recovery can preserve.
        if (container.element().isMutable()) {
            all.removeLast();
        } else {
            all.addAll(List.of("$c.remove($v)", "$c.removeAll(List.of($v))", "$c.contains($v)"));
        }
        if (container.implementation() != CopyOnWriteArrayList.class) {
            all.add("for (var it = $c.iterator(); it.hasNext(); ) { var e = it.next(); if ($p) it.remove(); }");
        }
        if (container.is(SequencedCollection.class)) {
            all.addAll(List.of(
                    "$c.isEmpty() ? null : $c.removeFirst()", "$c.isEmpty() ? null : $c.reversed().removeFirst()"));
        }
        if (container.is(List.class)) {
            all.addAll(List.of(
                    "$c.add(n % ($c.size() + 1), $v);",
                    "$c.isEmpty() ? null : $c.set(n % $c.size(), $v)",
                    "$c.isEmpty() ? null : $c.remove(n % $c.size())",
                    "$c.sort(Comparator.comparing(Object::toString));",
                    "$c.replaceAll(e -> $p ? $v : e);",
                    "$c.subList(0, $c.size() / 2).clear();",
                    "Collections.reverse($c);"));
        }
        if (container.is(Queue.class)) {
            all.addAll(List.of("$c.poll()", "$c.poll()", "$c.peek()", "$c.offer($v)"));
        }
        if (container.is(Deque.class)) {
            all.addAll(List.of("$c.push($v);", "$c.pollLast()"));
        }
        if (container.is(NavigableSet.class)) {
            all.addAll(List.of("$c.pollLast()", "$c.ceiling($v)", "$c.headSet($v).clear();"));
        }
        return all;
    }

    private static List<String> ofMap(Container container) {
        var all = new ArrayList<>(List.of(
                "$c.put($k, $v)",
                "$c.get($k)",
                "$c.remove($k)",
                "$c.putIfAbsent($k, $v)",
                "$c.merge($k, $v, (old, given) -> n % 2 == 0 ? null : given)",
                "$c.compute($k, (key, old) -> old == null ? $v : null)",
                "$c.replaceAll((e, old) -> $p ? $v : old);",
                "$c.keySet().removeIf(e -> $p)",
                "$c.values().removeIf(e -> $p)",
                "if (n < 4) $c.clear();"));
        if (container.implementation() != ConcurrentSkipListMap.class) {
            all.add("for (var entry : $c.entrySet()) { var e = entry.getKey(); if ($p) entry.setValue($v); }");
        }
        if (container.is(SequencedMap.class)) {
            all.addAll(List.of("$c.pollFirstEntry()", "$c.lastEntry()"));
        }
        if (container.is(NavigableMap.class)) {
            all.addAll(List.of("$c.floorKey($k)", "$c.tailMap($k).clear();"));
        }
        return all;
    }
}
