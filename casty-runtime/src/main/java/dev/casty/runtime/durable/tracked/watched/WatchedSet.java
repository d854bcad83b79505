package dev.casty.runtime.durable.tracked.watched;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A recovered set. Its bulk operations call these methods, but its reversed view doesn't. */
class WatchedSet<E> extends LinkedHashSet<E> implements MutationWatch.Watched {

    private static final long serialVersionUID = 1;

    private transient @Nullable MutationWatch watch;

    WatchedSet(Set<E> contents, MutationWatch watch) {
        super(contents);
        this.watch = watch;
    }

    /** Creates a copy for a serialization library, which nothing watches. */
    WatchedSet() {}

    /** Makes Java serialization write the plain set. */
    final Object writeReplace() {
        return new LinkedHashSet<>(this);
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
    public Iterator<E> iterator() {
        return new WatchedIterator<>(super.iterator(), each -> each, this::release);
    }

    @Override
    public boolean add(E element) {
        release();
        return super.add(element);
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
    public void clear() {
        release();
        super.clear();
    }

    @Override
    public SequencedSet<E> reversed() {
        release();
        return super.reversed();
    }
}
