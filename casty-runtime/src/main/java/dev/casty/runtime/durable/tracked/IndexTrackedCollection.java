package dev.casty.runtime.durable.tracked;

import dev.casty.runtime.durable.tracked.view.ForwardingCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.SequencedCollection;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The base of tracked collections that record edits by index. Bulk removals are left to the delegate, which is faster;
 * the indexes are inferred from the order in which it tests the elements.
 */
abstract class IndexTrackedCollection<E, C extends SequencedCollection<E>> extends ForwardingCollection<E, C>
        implements SequencedCollection<E> {
    IndexTrackedCollection(C delegate) {
        super(delegate);
    }

    /** Records a removal, given the indexes that the elements had before it. */
    abstract void removedAt(int... indexes);

    /** Returns the size of the root collection. A sublist may be unable to report its own after a failed removal. */
    abstract int rootSize();

    /** Records that the collection has changed in an unknown way. */
    abstract void recordUnknownChange();

    /** Replaces this wrapper with its delegate, which may behave differently when it is passed to itself. */
    @SuppressWarnings("unchecked") // this is the argument, so the delegate has the same element type
    final <T> Collection<? extends T> unwrap(Collection<? extends T> c) {
        return c == this ? (Collection<? extends T>) delegate : c;
    }

    @Override
    public E getFirst() {
        return delegate.getFirst();
    }

    @Override
    public E getLast() {
        return delegate.getLast();
    }

    @Override
    public Iterator<E> iterator() {
        return new IndexTrackingIterator<>(this, delegate.iterator(), /* descending= */ false);
    }

    @Override
    public E removeFirst() {
        E removed = delegate.removeFirst();
        removedAt(0);
        return removed;
    }

    @Override
    public E removeLast() {
        E removed = delegate.removeLast();
        removedAt(delegate.size());
        return removed;
    }

    @Override
    public boolean removeIf(Predicate<? super E> filter) {
        var matches = new MatchRecorder<E>(filter);
        return recordingRemovals(matches, () -> delegate.removeIf(matches));
    }

    @Override
    public boolean removeAll(Collection<?> c) {
        var matches = new MatchRecorder<Object>(c::contains);
        return recordingRemovals(matches, () -> delegate.removeAll(new ContainsInterceptor(c, matches)));
    }

    @Override
    public boolean retainAll(Collection<?> c) {
        var matches = new MatchRecorder<Object>(element -> !c.contains(element));
        var kept = new ContainsInterceptor(c, element -> !matches.test(element));
        return recordingRemovals(matches, () -> delegate.retainAll(kept));
    }

    private boolean recordingRemovals(MatchRecorder<?> matches, BooleanSupplier removal) {
        int before = delegate.size();
        int rootSizeBefore = rootSize();
        boolean completed = false;
        try {
            boolean removed = removal.getAsBoolean();
            completed = matches.tested() == before;
            return removed;
        } finally {
            recordRemovals(matches.matchedIndexes(), rootSizeBefore - rootSize(), completed);
        }
    }

    /**
     * Records the matched indexes if exactly that many elements are gone. Otherwise the removal was cut short by an
     * exception, or the predicate modified the collection, and any change is recorded as unknown.
     */
    private void recordRemovals(int[] indexes, int removedCount, boolean completed) {
        if (removedCount == indexes.length && removedCount > 0) {
            removedAt(indexes);
        } else if (removedCount != 0 || (completed && indexes.length > 0)) {
            recordUnknownChange();
        }
    }
}
