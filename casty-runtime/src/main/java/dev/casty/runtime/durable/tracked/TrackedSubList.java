package dev.casty.runtime.durable.tracked;

import java.util.List;

/** A sublist of a tracked list, which records its edits in that list. */
final class TrackedSubList<E> extends AbstractTrackedList<E> {
    private final TrackedList<E> root;
    private final int offset;

    TrackedSubList(TrackedList<E> root, List<E> delegate, int offset) {
        super(delegate);
        this.root = root;
        this.offset = offset;
    }

    @Override
    TrackedList<E> root() {
        return root;
    }

    @Override
    int offset() {
        return offset;
    }
}
