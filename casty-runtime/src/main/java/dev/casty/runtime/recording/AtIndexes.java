package dev.casty.runtime.recording;

import java.util.function.Predicate;

/** A stateful predicate that matches elements by position, assuming it is called once for each element in order. */
final class AtIndexes<E> implements Predicate<E> {
    private final int[] indexes;
    private int next;
    private int asked;

    /** The indexes must be in ascending order. */
    AtIndexes(int[] indexes) {
        this.indexes = indexes;
    }

    @Override
    public boolean test(E element) {
        boolean isNext = next < indexes.length && indexes[next] == asked;
        if (isNext) {
            next++;
        }
        asked++;
        return isNext;
    }
}
