package dev.casty.tests.collections;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.IntStream;

/** Changes one field of a {@link Shelf} at random, also through references that earlier handlers have kept. */
final class RandomChanges {

    private final ElementKind kind;
    private final int field;
    private final Random random;
    private final int mutablePercent;
    private final int bytes;
    private final boolean copies;
    private final List<Object> kept = new ArrayList<>();
    private int lastNumber;

    RandomChanges(ElementKind kind, int field, Random random) {
        this.kind = kind;
        this.field = field;
        this.random = random;
        mutablePercent = List.of(0, 0, 5, 100).get(random.nextInt(4));
        bytes = List.of(10, 100, 600).get(random.nextInt(3));
        copies = random.nextBoolean();
    }

    /** Makes a few changes, and describes the result. */
    List<String> apply(Shelf shelf) {
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            var items = shelf.field(field);
            var elements = Shelves.elements(items);
            switch (elements.isEmpty() ? 0 : random.nextInt(12)) {
                case 0 -> IntStream.range(0, 1 + random.nextInt(25)).forEach(_ -> add(items));
                case 1, 2 -> add(items);
                case 3 -> elements.remove(elements.iterator().next());
                case 4 -> elements.remove(any(elements));
                case 5 -> elements.removeIf(_ -> random.nextInt(5) == 0);
                case 6 -> kept.add(any(elements));
                case 7 -> mutate(elements, kept.isEmpty() ? any(elements) : kept.getLast());
                case 8 -> reorder(items);
                case 9 -> replace(items);
                case 10 -> copyIfChosen(shelf);
                default -> elements.retainAll(random.nextInt(8) == 0 ? new ArrayList<>() : new ArrayList<>(elements));
            }
        }
        return Shelves.describe(shelf, field);
    }

    private void copyIfChosen(Shelf shelf) {
        if (copies) {
            shelf.copy(field);
        }
    }

    private Object any(Collection<Object> elements) {
        return elements.stream()
                .skip(random.nextInt(elements.size()))
                .findFirst()
                .orElseThrow();
    }

    /** Some elements are equal, or have the same encoding without being equal. */
    private Object create() {
        lastNumber = random.nextInt(20) == 0 ? lastNumber : random.nextInt(100_000);
        return kind.create(lastNumber, bytes, random.nextInt(100) >= mutablePercent);
    }

    private void add(Object items) {
        Shelves.add(items, random.nextInt(200), create());
    }

    private void mutate(Collection<Object> elements, Object element) {
        boolean isRehashed = elements instanceof Set && kind.hasValueEquality() && elements.remove(element);
        ElementKind.mutate(element, random.nextInt(100));
        if (isRehashed) {
            elements.add(element);
        }
    }

    @SuppressWarnings("unchecked")
    private void reorder(Object items) {
        switch (items) {
            case List<?> list -> Collections.swap(list, 0, random.nextInt(list.size()));
            case Deque<?> deque -> ((Deque<Object>) deque).addFirst(deque.removeLast());
            case LinkedHashSet<?> set -> ((SequencedSet<Object>) set).addFirst(set.getLast());
            case Map<?, ?> map -> {
                var key = (Integer) any((Set<Object>) map.keySet());
                Shelves.add(map, key, Objects.requireNonNull(map.remove(key)));
            }
            default -> {}
        }
    }

    @SuppressWarnings("unchecked")
    private void replace(Object items) {
        switch (items) {
            case List<?> list
            when random.nextBoolean() -> ((List<Object>) list).add(random.nextInt(list.size()), create());
            case List<?> list -> ((List<Object>) list).set(random.nextInt(list.size()), create());
            case Map<?, ?> map -> Shelves.add(map, (Integer) any((Set<Object>) map.keySet()), create());
            default -> add(items);
        }
    }
}
