package dev.casty.runtime.durable.tracked;

import dev.casty.runtime.durable.tracked.view.ForwardingCollection;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements an unbounded deque in terms of a list. It checks for emptiness first, because null may be an element. */
interface ListDeque<E> extends List<E>, Deque<E> {
    @Override
    ListDeque<E> reversed();

    @Override
    default void addFirst(E e) {
        List.super.addFirst(e);
    }

    @Override
    default void addLast(E e) {
        List.super.addLast(e);
    }

    @Override
    default E getFirst() {
        return List.super.getFirst();
    }

    @Override
    default E getLast() {
        return List.super.getLast();
    }

    @Override
    default E removeFirst() {
        return List.super.removeFirst();
    }

    @Override
    default E removeLast() {
        return List.super.removeLast();
    }

    @Override
    default boolean offerFirst(E e) {
        addFirst(e);
        return true;
    }

    @Override
    default boolean offerLast(E e) {
        return add(e);
    }

    @Override
    default boolean offer(E e) {
        return add(e);
    }

    @Override
    default void push(E e) {
        addFirst(e);
    }

    @Override
    default E element() {
        return getFirst();
    }

    @Override
    default E remove() {
        return removeFirst();
    }

    @Override
    default E pop() {
        return removeFirst();
    }

    @Override
    default @Nullable E peek() {
        return peekFirst();
    }

    @Override
    default @Nullable E poll() {
        return pollFirst();
    }

    @Override
    default @Nullable E peekFirst() {
        return isEmpty() ? null : getFirst();
    }

    @Override
    default @Nullable E peekLast() {
        return isEmpty() ? null : getLast();
    }

    @Override
    default @Nullable E pollFirst() {
        return isEmpty() ? null : removeFirst();
    }

    @Override
    default @Nullable E pollLast() {
        return isEmpty() ? null : removeLast();
    }

    @Override
    default boolean removeFirstOccurrence(@Nullable Object o) {
        return remove(o);
    }

    @Override
    default boolean removeLastOccurrence(@Nullable Object o) {
        return ForwardingCollection.removeNext(descendingIterator(), o);
    }
}
