package dev.casty.runtime.recording;

import java.util.Collection;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The base of tracked collections that record edits by index. Bulk removals are left to the delegate, which is faster;
 * the indexes are inferred from the order in which it tests the elements.
 */
abstract class Positioned<E, C extends Collection<E>> extends ForwardingCollection<E, C> {
    Positioned(C delegate) {
        super(delegate);
    }

    /** Records a removal, given the indexes that the elements had before it. */
    abstract void removedAt(int... indexes);

    /** Returns the size of the root collection. A sublist may be unable to report its own after a failed removal. */
    abstract int wholeSize();

    /** Records that the collection has changed in an unknown way. */
    abstract void rewritten();

    /** Replaces this wrapper with its delegate, which may behave differently when it is passed to itself. */
    @SuppressWarnings("unchecked") // this is the argument, so the delegate has the same element type
    final <T> Collection<? extends T> argument(Collection<? extends T> c) {
        return c == this ? (Collection<? extends T>) delegate : c;
    }

    @Override
    public boolean removeIf(Predicate<? super E> filter) {
        var asked = new PositionsOf<E>(filter);
        return recordingRemovals(asked, () -> delegate.removeIf(asked));
    }

    @Override
    public boolean removeAll(Collection<?> c) {
        var asked = new PositionsOf<Object>(c::contains);
        return recordingRemovals(asked, () -> delegate.removeAll(new QueriedCollection(c, asked)));
    }

    @Override
    public boolean retainAll(Collection<?> c) {
        var asked = new PositionsOf<Object>(element -> !c.contains(element));
        var kept = new QueriedCollection(c, element -> !asked.test(element));
        return recordingRemovals(asked, () -> delegate.retainAll(kept));
    }

    private boolean recordingRemovals(PositionsOf<?> asked, BooleanSupplier removal) {
        int before = delegate.size();
        int wholeBefore = wholeSize();
        boolean ended = false;
        try {
            boolean removed = removal.getAsBoolean();
            ended = asked.count() == before;
            return removed;
        } finally {
            recordRemovals(asked.yes(), wholeBefore - wholeSize(), ended);
        }
    }

    /**
     * Records the matched indexes if exactly that many elements are gone. Otherwise the removal was cut short by an
     * exception, or the predicate modified the collection, and any change is recorded as unknown.
     */
    private void recordRemovals(int[] indexes, int gone, boolean ended) {
        if (gone == indexes.length && gone > 0) {
            removedAt(indexes);
        } else if (gone != 0 || ended && indexes.length > 0) {
            rewritten();
        }
    }
}
