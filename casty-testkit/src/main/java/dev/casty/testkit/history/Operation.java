package dev.casty.testkit.history;

/**
 * A client's call, with its outcome and the interval in which it ran.
 *
 * @param key the object on which the operation acts. Operations on different keys must be independent
 * @param input the request
 * @param outcome the result that the client observed
 * @param began the start time, in any unit, on a clock that all operations share. If an operation began after another
 *     had ended according to this clock, it must really have happened later
 * @param ended the time at which the client observed the outcome, which must not be before {@code began}. The checker
 *     ignores it if the outcome is unknown
 * @param <I> the input type
 * @param <O> the output type
 * @since 0.1.0
 */
public record Operation<I, O>(String key, I input, Outcome<O> outcome, long began, long ended) {
    /**
     * Creates an operation.
     *
     * @throws IllegalArgumentException if {@code ended} is less than {@code began}
     */
    public Operation {
        if (ended < began) {
            throw new IllegalArgumentException(input + " of " + key + " must not end before it begins, but ended at "
                    + ended + " and began at " + began);
        }
    }

    @Override
    public String toString() {
        return switch (outcome) {
            case Outcome.Returned<O>(var value) -> input + " -> " + value + "  [" + began + ", " + ended + "]";
            case Outcome.Refused<O>() -> input + " refused  [" + began + ", " + ended + "]";
            case Outcome.Unknown<O>() -> input + " -> ?  [" + began + ", ...";
        };
    }
}
