package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Origin;
import java.time.Duration;

/** The values of an actor's {@code @Supervised} annotation, if it has one. */
public sealed interface SupervisionModel {
    /** The actor has no annotation. */
    record Unspecified() implements SupervisionModel {}

    /**
     * The annotation's values, with defaults filled in. The origin of a default value is the annotation.
     *
     * @param strategy the name of a {@code SupervisionStrategy} constant
     * @param within the window in which restarts are counted
     * @param initial the initial backoff
     * @param max the maximum backoff
     * @param multiplier the factor between consecutive backoffs
     * @param jitter the fraction of each backoff that is random
     * @param children the name of a {@code MultiChildStrategy} constant
     */
    record Supervised(
            String strategy,
            Value<Integer> maxRestarts,
            Value<DurationText> within,
            Value<DurationText> initial,
            Value<DurationText> max,
            Value<Double> multiplier,
            Value<Double> jitter,
            String children)
            implements SupervisionModel {}

    /** An annotation value and its source position. */
    record Value<T>(T value, Origin origin) {}

    /** A duration string in an annotation, such as {@code "1m30s"}. */
    sealed interface DurationText {
        String text();

        /** Returns the duration, or zero if the text is malformed. */
        default Duration duration() {
            return Duration.ZERO;
        }
    }

    record Parsed(String text, Duration duration) implements DurationText {}

    /** Not a sequence of numbers with the units {@code h}, {@code m}, {@code s} and {@code ms}, in that order. */
    record Malformed(String text) implements DurationText {}
}
