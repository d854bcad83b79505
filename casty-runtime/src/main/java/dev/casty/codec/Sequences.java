package dev.casty.codec;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedList;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Serializes collections and object arrays as MessagePack arrays, in iteration order. Null is encoded as nil. */
final class Sequences {
    /** Caps the initial capacity, so that a forged element count can't cause a large allocation. */
    private static final int MAX_FIRST_CAPACITY = 1024;

    private Sequences() {}

    static int firstCapacity(int count) {
        return Math.min(count, MAX_FIRST_CAPACITY);
    }

    static <E> void write(Packer out, Collection<E> value, Codec<E> element) {
        if (out.isForComparison() && value instanceof Set) {
            writeUnordered(out, value, element);
        } else {
            write(out, value, element, false);
        }
    }

    /** Writes a collection whose declared type is unsorted, but which may be sorted at run time. */
    static <E> void writeAny(Packer out, Collection<E> value, Codec<E> element) {
        if (out.isForComparison()) {
            writeUnordered(out, value, element);
        } else {
            writeSequenced(out, value, element);
        }
    }

    /** Like {@link #writeAny}, for a declared type whose order has a meaning. */
    static <E> void writeSequenced(Packer out, Collection<E> value, Codec<E> element) {
        boolean isMarked = value instanceof SortedSet<E> sorted
                ? Order.isMarked(out, sorted, sorted.size(), sorted.comparator(), element)
                : Order.isMarkedView(out, value, element);
        write(out, value, element, isMarked);
    }

    private static <E> void write(Packer out, Collection<E> value, Codec<E> element, boolean isMarked) {
        out.beforeCollection(value);
        int left = value.size();
        if (isMarked) {
            out.packMarkedArrayHeader(left);
        } else {
            out.packArrayHeader(left);
        }
        out.enter();
        boolean marksKey = isMarked && Order.marksFirstKey(left);
        for (E each : value) {
            if (marksKey) {
                Order.writeFirstKey(out, each, element);
                marksKey = false;
            } else {
                out.packNullable(each, element);
            }
            left--;
        }
        out.leave();
        if (left != 0) {
            throw new CodecException("a collection was modified by another thread while it was being serialized");
        }
    }

    /** See {@link Packer#forComparison}. */
    private static <E> void writeUnordered(Packer out, Collection<E> value, Codec<E> element) {
        var elements = new ArrayList<>(value);
        out.packMapHeader(elements.size());
        out.enter();
        for (E each : elements) {
            out.packNullable(each, element);
            out.packNil();
        }
        out.leave();
    }

    /**
     * Reads a collection written by {@link #writeAny}. {@code C} must be an interface that {@code TreeSet} implements.
     */
    @SuppressWarnings("unchecked")
    static <E, C extends Collection<E>> C readAny(Unpacker in, Codec<E> element, IntFunction<C> make) {
        return in.isMarked()
                ? (C) read(in, element, capacity -> new TreeSet<>(Order.ofMarked(element)))
                : read(in, element, make);
    }

    @SuppressWarnings("NullAway") // elements may be null
    static <E, C extends Collection<E>> C read(Unpacker in, Codec<E> element, IntFunction<C> make) {
        int count = in.unpackArrayHeader();
        C value = make.apply(firstCapacity(count));
        in.enter();
        for (int i = 0; i < count; i++) {
            add(in, value, in.unpackNullable(element));
        }
        in.leave();
        return in.afterCollection(value);
    }

    private static <E> void add(Unpacker in, Collection<E> value, E element) {
        boolean added;
        try {
            added = value.add(element);
        } catch (NullPointerException | ClassCastException e) {
            throw in.failure("a " + value.getClass().getSimpleName() + " can't hold " + kind(element), e);
        }
        if (!added && !in.hasRefs()) {
            throw in.failure("expected distinct elements in a set, found a duplicate");
        }
    }

    /** Describes an element by its type for an error message, because its {@code toString()} may be long. */
    static String kind(@Nullable Object element) {
        return element == null ? "null" : "an instance of " + element.getClass().getName();
    }

    static <E> void writeQueue(Packer out, Queue<E> value, Codec<E> element) {
        if (value instanceof PriorityQueue) {
            throw new CodecException(
                    "a PriorityQueue that is declared as a Queue would be deserialized without its ordering; declare"
                            + " it as a PriorityQueue");
        }
        write(out, value, element);
    }

    /** Reads an {@code ArrayDeque}, or a {@code LinkedList} if there are null elements. */
    @SuppressWarnings({"NullAway", "JdkObsolete"}) // elements may be null, which only the linked list allows
    static <E> Deque<E> readDeque(Unpacker in, Codec<E> element) {
        int count = in.unpackArrayHeader();
        Deque<E> value = new ArrayDeque<>(firstCapacity(count));
        in.enter();
        for (int i = 0; i < count; i++) {
            E next = in.unpackNullable(element);
            if (next == null && value instanceof ArrayDeque) {
                value = new LinkedList<>(value);
            }
            value.add(next);
        }
        in.leave();
        return value;
    }

    static <E> void writeSorted(
            Packer out, Collection<E> value, @Nullable Comparator<? super E> comparator, Codec<E> element) {
        if (out.isForComparison()) {
            writeUnordered(out, value, element); // equal priority queues may iterate in different orders
        } else {
            write(out, value, element, Order.isMarked(value, comparator));
        }
    }

    /**
     * Reads a collection whose declared type is sorted. {@code make} receives the comparator, or null for natural
     * order.
     */
    @SuppressWarnings("unchecked") // add() rejects elements that the comparator can't handle
    static <E, C extends Collection<E>> C readSorted(
            Unpacker in, Codec<E> element, Function<@Nullable Comparator<? super E>, C> make) {
        var order = in.isMarked() ? (Comparator<? super E>) Order.IGNORING_CASE : null;
        return read(in, element, capacity -> make.apply(order));
    }

    static <E> void writeArray(Packer out, E[] value, Codec<E> component) {
        out.enterArray(value.length);
        for (E each : value) {
            out.packNullable(each, component);
        }
        out.leave();
    }

    @SuppressWarnings("NullAway") // elements may be null
    static <E> E[] readArray(Unpacker in, Codec<E> component, IntFunction<E[]> make) {
        int count = in.unpackArrayHeader();
        E[] value = make.apply(firstCapacity(count));
        in.enter();
        for (int i = 0; i < count; i++) {
            if (i == value.length) {
                value = Arrays.copyOf(value, (int) Math.min(count, 2L * i));
            }
            value[i] = in.unpackNullable(component);
        }
        in.leave();
        return value;
    }
}
