package dev.casty.runtime.durable.tracked;

import java.util.List;
import java.util.RandomAccess;

/** A sublist of a tracked list, which records its edits in that list. */
class TrackedSubList<E> extends AbstractTrackedList<E> {
    private final TrackedList<E> root;
    private final int offset;

    private TrackedSubList(TrackedList<E> root, List<E> delegate, int offset) {
        super(delegate);
        this.root = root;
        this.offset = offset;
    }

    static <E> List<E> of(TrackedList<E> root, List<E> delegate, int offset) {
        return delegate instanceof RandomAccess
                ? new RandomAccessSubList<>(root, delegate, offset)
                : new TrackedSubList<>(root, delegate, offset);
    }

    @Override
    final TrackedList<E> root() {
        return root;
    }

    @Override
    final int offset() {
        return offset;
    }

    private static final class RandomAccessSubList<E> extends TrackedSubList<E> implements RandomAccess {
        RandomAccessSubList(TrackedList<E> root, List<E> delegate, int offset) {
            super(root, delegate, offset);
        }
    }
}
