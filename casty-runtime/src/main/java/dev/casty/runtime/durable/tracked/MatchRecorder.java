package dev.casty.runtime.durable.tracked;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;

/** Wraps a predicate that is called for each element in order, and records the indexes of the elements that match. */
final class MatchRecorder<T> implements Predicate<T> {
    private static final int INITIAL_CAPACITY = 8;

    private final Predicate<? super T> predicate;
    private int[] matchedIndexes = {};
    private int matchCount;
    private int tested;

    MatchRecorder(Predicate<? super T> predicate) {
        this.predicate = Objects.requireNonNull(predicate);
    }

    @Override
    public boolean test(T element) {
        boolean matches = predicate.test(element);
        if (matches) {
            if (matchCount == matchedIndexes.length) {
                matchedIndexes = Arrays.copyOf(matchedIndexes, Math.max(INITIAL_CAPACITY, 2 * matchCount));
            }
            matchedIndexes[matchCount++] = tested;
        }
        tested++;
        return matches;
    }

    /** Returns the number of elements tested. */
    int tested() {
        return tested;
    }

    int[] matchedIndexes() {
        return Arrays.copyOf(matchedIndexes, matchCount);
    }
}
