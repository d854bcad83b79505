package dev.casty.runtime.actor.host;

import dev.casty.Requirement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Finds out for which requirements the providers return the same dependency each time. Thread-safe. */
public final class SharedDependencies {
    private static final Results VARYING = new Results(null, false);

    private final Map<Requirement<?>, Results> seen = new ConcurrentHashMap<>();

    private record Results(@Nullable Object first, boolean hasRepeated) {}

    /** Notes a result, which is null if no provider has the dependency. */
    @SuppressWarnings("ReferenceEquality") // VARYING is a sentinel
    public void record(Requirement<?> requirement, @Nullable Object provided) {
        seen.compute(requirement, (any, earlier) -> {
            if (earlier == null) {
                return new Results(provided, false);
            }
            return earlier != VARYING && isSame(earlier.first(), provided) ? new Results(provided, true) : VARYING;
        });
    }

    /** Two new instances of a mutable class may be equal, so only simple values are compared by their content. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(@Nullable Object first, @Nullable Object next) {
        boolean isValue = first instanceof String
                || first instanceof Number
                || first instanceof Boolean
                || first instanceof Duration;
        return first == next || isValue && first != null && first.equals(next);
    }

    /** Returns false until there have been two results. */
    public boolean isShared(Requirement<?> requirement) {
        return seen.getOrDefault(requirement, VARYING).hasRepeated();
    }
}
