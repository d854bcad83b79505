package dev.casty.runtime.durable.tracked.edit;

import java.util.function.Predicate;

/** A stateful predicate that matches elements by position, assuming it is called once for each element in order. */
public final class IndexPredicate<E> implements Predicate<E> {
    private final int[] indexes;
    private int next;
    private int position;

    /** The indexes must be in ascending order. */
    public IndexPredicate(int[] indexes) {
        this.indexes = indexes;
    }

    @Override
    public boolean test(E element) {
        boolean isNext = next < indexes.length && indexes[next] == position;
        if (isNext) {
            next++;
        }
        position++;
        return isNext;
    }
}
