package dev.casty.runtime.durable.tracked.view;

import java.util.Comparator;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Implements the methods that {@link NavigableSet} adds to a set, for a tracked sorted set and for its views. */
public interface NavigableSetMethods<E> extends NavigableSet<E> {
    /** Returns the plain set, which must be navigable. */
    Set<E> delegate();

    KeyLog<E> log();

    /** Wraps a view of the plain set. */
    NavigableSet<E> track(NavigableSet<E> view);

    private NavigableSet<E> sorted() {
        return (NavigableSet<E>) delegate();
    }

    @Override
    default @Nullable Comparator<? super E> comparator() {
        return sorted().comparator();
    }

    @Override
    default E first() {
        return sorted().first();
    }

    @Override
    default E last() {
        return sorted().last();
    }

    @Override
    default @Nullable E lower(E e) {
        return sorted().lower(e);
    }

    @Override
    default @Nullable E floor(E e) {
        return sorted().floor(e);
    }

    @Override
    default @Nullable E ceiling(E e) {
        return sorted().ceiling(e);
    }

    @Override
    default @Nullable E higher(E e) {
        return sorted().higher(e);
    }

    @Override
    default @Nullable E pollFirst() {
        return isEmpty() ? null : removed(sorted().removeFirst());
    }

    @Override
    default @Nullable E pollLast() {
        return isEmpty() ? null : removed(sorted().removeLast());
    }

    private E removed(E element) {
        log().recordRemove(element);
        return element;
    }

    @Override
    default Iterator<E> descendingIterator() {
        return descendingSet().iterator();
    }

    @Override
    default NavigableSet<E> descendingSet() {
        return track(sorted().descendingSet());
    }

    @Override
    default NavigableSet<E> subSet(E from, boolean fromInclusive, E to, boolean toInclusive) {
        return track(sorted().subSet(from, fromInclusive, to, toInclusive));
    }

    @Override
    default NavigableSet<E> headSet(E to, boolean inclusive) {
        return track(sorted().headSet(to, inclusive));
    }

    @Override
    default NavigableSet<E> tailSet(E from, boolean inclusive) {
        return track(sorted().tailSet(from, inclusive));
    }

    @Override
    default SortedSet<E> subSet(E from, E to) {
        return subSet(from, true, to, false);
    }

    @Override
    default SortedSet<E> headSet(E to) {
        return headSet(to, false);
    }

    @Override
    default SortedSet<E> tailSet(E from) {
        return tailSet(from, true);
    }
}
