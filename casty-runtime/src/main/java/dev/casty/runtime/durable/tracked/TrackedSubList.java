package dev.casty.runtime.durable.tracked;

import java.util.List;
import java.util.RandomAccess;

/** A sublist of a tracked list, which records its edits in that list. */
class TrackedSubList<E> extends AbstractTrackedList<E> {
    private final TrackedRootList<E> root;
    private final int offset;

    private TrackedSubList(TrackedRootList<E> root, List<E> delegate, int offset) {
        super(delegate);
        this.root = root;
        this.offset = offset;
    }

    static <E> List<E> of(TrackedRootList<E> root, List<E> delegate, int offset) {
        return delegate instanceof RandomAccess
                ? new RandomAccessSubList<>(root, delegate, offset)
                : new TrackedSubList<>(root, delegate, offset);
    }

    @Override
    TrackedRootList<E> root() {
        return root;
    }

    @Override
    int offset() {
        return offset;
    }

    private static final class RandomAccessSubList<E> extends TrackedSubList<E> implements RandomAccess {
        RandomAccessSubList(TrackedRootList<E> root, List<E> delegate, int offset) {
            super(root, delegate, offset);
        }
    }
}
