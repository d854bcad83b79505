package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.SupervisionModel.Value;
import dev.casty.processor.model.declaration.Origin;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The {@code @Retry} annotation of a handler.
 *
 * @param settings the values that the annotation sets explicitly; the runtime supplies the defaults
 * @param origin the annotation
 */
public record RetryModel(List<Value<Setting>> settings, Origin origin) {
    public static final String INITIAL_BACKOFF = "initialBackoff";
    public static final String MAX_BACKOFF = "maxBackoff";
    public static final String TIME_LIMIT = "timeLimit";

    public RetryModel {
        settings = List.copyOf(settings);
    }

    /** One value of the annotation. */
    public sealed interface Setting {
        /** Whether the value is acceptable on its own, regardless of the other values. */
        boolean isValid();
    }

    /** The value of {@code maxAttempts}. */
    public record MaxAttempts(int count) implements Setting {
        @Override
        public boolean isValid() {
            return count >= 1;
        }
    }

    /** The value of {@code initialBackoff}, {@code maxBackoff} or {@code timeLimit}. */
    public record Time(String element, DurationText span) implements Setting {
        @Override
        public boolean isValid() {
            return duration().isPositive();
        }

        /** The parsed value, or zero if it is malformed. */
        public Duration duration() {
            return span.duration();
        }
    }

    /** The value of {@code multiplier}. */
    public record Multiplier(double factor) implements Setting {
        @Override
        public boolean isValid() {
            return factor >= 1 && Double.isFinite(factor);
        }
    }

    /**
     * One of the classes in {@code abortOn}.
     *
     * @param accessible whether code in the actor's package can name the class
     */
    public record AbortOn(ClassName type, boolean accessible) implements Setting {
        @Override
        public boolean isValid() {
            return accessible;
        }
    }

    /** Whether every value is acceptable on its own, which is enough for the generated code to compile. */
    public boolean isValid() {
        return settings.stream().allMatch(each -> each.value().isValid());
    }

    /** The duration that the annotation sets for this element, if any. */
    public Optional<Time> time(String element) {
        return settings.stream()
                .map(Value::value)
                .filter(Time.class::isInstance)
                .map(Time.class::cast)
                .filter(each -> each.element().equals(element))
                .findFirst();
    }

    /** Whether both set the same values, ignoring how durations are spelled and how {@code abortOn} is ordered. */
    public boolean agreesWith(RetryModel other) {
        return normalized().equals(other.normalized());
    }

    private Set<Object> normalized() {
        return settings.stream()
                .map(each ->
                        each.value() instanceof Time time ? Map.entry(time.element(), time.duration()) : each.value())
                .collect(Collectors.toSet());
    }
}
