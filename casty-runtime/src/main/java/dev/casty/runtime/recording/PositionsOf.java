package dev.casty.runtime.recording;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;

/** Wraps a predicate that is called for each element in order, and records the indexes of the elements that match. */
final class PositionsOf<T> implements Predicate<T> {
    private static final int FIRST_CAPACITY = 8;

    private final Predicate<? super T> question;
    private int[] yes = {};
    private int yeses;
    private int count;

    PositionsOf(Predicate<? super T> question) {
        this.question = Objects.requireNonNull(question);
    }

    @Override
    public boolean test(T element) {
        boolean answer = question.test(element);
        if (answer) {
            if (yeses == yes.length) {
                yes = Arrays.copyOf(yes, Math.max(FIRST_CAPACITY, 2 * yeses));
            }
            yes[yeses++] = count;
        }
        count++;
        return answer;
    }

    /** Returns the number of elements tested. */
    int count() {
        return count;
    }

    int[] yes() {
        return Arrays.copyOf(yes, yeses);
    }
}
