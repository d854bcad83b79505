package dev.casty.tests.collections;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/** Adds, replaces and removes one element of 1 KB per message, and keeps the size of the collection. */
final class SteadyChanges {

    private static final int BYTES = 1_000;

    private final ElementKind kind;
    private final int field;
    private final int size;
    private int oldest;
    private int next;
    private int step;

    SteadyChanges(ElementKind kind, int field, int size) {
        this.kind = kind;
        this.field = field;
        this.size = size;
    }

    Object fill(Shelf shelf) {
        while (next < size) {
            add(shelf.field(field));
        }
        return size;
    }

    @SuppressWarnings("unchecked")
    Object apply(Shelf shelf) {
        var items = shelf.field(field);
        int operation = step++ % 3;
        if (operation == 1 && items instanceof Map) {
            Shelves.add(items, oldest + size / 2, kind.create(-step, BYTES, true));
        } else if (operation == 1 && items instanceof List<?> list) {
            ((List<Object>) list).set(size / 2, kind.create(-step, BYTES, true));
        } else {
            if (operation != 0) {
                remove(items);
            }
            if (operation != 2) {
                add(items);
            }
        }
        return step;
    }

    private void add(Object items) {
        Shelves.add(items, next, kind.create(next, BYTES, true));
        next++;
    }

    /** Removes an element in the way that takes the collection itself the least time. */
    private void remove(Object items) {
        switch (items) {
            case Map<?, ?> map -> map.remove(oldest++);
            case List<?> list -> list.removeLast();
            case Queue<?> queue -> queue.remove();
            case Set<?> set when kind.hasValueEquality() -> set.remove(kind.create(oldest++, BYTES, true));
            default ->
                Shelves.elements(items)
                        .remove(Shelves.elements(items).iterator().next());
        }
    }
}
