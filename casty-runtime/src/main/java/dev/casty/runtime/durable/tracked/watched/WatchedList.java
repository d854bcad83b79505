package dev.casty.runtime.durable.tracked.watched;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A recovered list. Its iterators and its reversed view call these methods, but a sublist doesn't. */
class WatchedList<E> extends ArrayList<E> implements MutationWatch.Watched {

    private static final long serialVersionUID = 1;

    private transient @Nullable MutationWatch watch;

    WatchedList(List<E> contents, MutationWatch watch) {
        super(contents);
        this.watch = watch;
    }

    /** Creates a copy for a serialization library, which nothing watches. */
    WatchedList() {}

    /** Makes Java serialization write the plain list. */
    final Object writeReplace() {
        return new ArrayList<>(this);
    }

    @Override
    public @Nullable MutationWatch watch() {
        return watch;
    }

    private void release() {
        var notified = watch;
        if (notified != null) {
            watch = null;
            notified.beforeMutation();
        }
    }

    @Override
    public boolean add(E element) {
        release();
        return super.add(element);
    }

    @Override
    public void add(int index, E element) {
        release();
        super.add(index, element);
    }

    @Override
    public void addFirst(E element) {
        release();
        super.addFirst(element);
    }

    @Override
    public void addLast(E element) {
        release();
        super.addLast(element);
    }

    @Override
    public boolean addAll(Collection<? extends E> elements) {
        release();
        return super.addAll(elements);
    }

    @Override
    public boolean addAll(int index, Collection<? extends E> elements) {
        release();
        return super.addAll(index, elements);
    }

    @Override
    public E set(int index, E element) {
        release();
        return super.set(index, element);
    }

    @Override
    public E remove(int index) {
        release();
        return super.remove(index);
    }

    @Override
    public boolean remove(@Nullable Object element) {
        release();
        return super.remove(element);
    }

    @Override
    public E removeFirst() {
        release();
        return super.removeFirst();
    }

    @Override
    public E removeLast() {
        release();
        return super.removeLast();
    }

    @Override
    public boolean removeAll(Collection<?> elements) {
        release();
        return super.removeAll(elements);
    }

    @Override
    public boolean retainAll(Collection<?> elements) {
        release();
        return super.retainAll(elements);
    }

    @Override
    public boolean removeIf(Predicate<? super E> filter) {
        release();
        return super.removeIf(filter);
    }

    @Override
    public void replaceAll(UnaryOperator<E> operator) {
        release();
        super.replaceAll(operator);
    }

    @Override
    public void sort(@Nullable Comparator<? super E> order) {
        release();
        super.sort(order);
    }

    @Override
    public void clear() {
        release();
        super.clear();
    }

    @Override
    public List<E> subList(int from, int to) {
        release();
        return super.subList(from, to);
    }
}
