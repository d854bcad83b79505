package dev.casty.runtime.durable.effects.limit;

import dev.casty.LimitOverride;
import dev.casty.spi.ActorType;
import dev.casty.spi.LimitSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The configured numbers that replace those of {@code @Limit} annotations. Thread-safe. */
final class LimitOverrides {
    private final Map<String, LimitOverride> byName = new ConcurrentHashMap<>();

    /** Replaces any earlier override of the same limit. */
    void put(LimitOverride override) {
        byName.put(override.name(), override);
    }

    LimitSettings applyTo(LimitSettings declared) {
        var override = byName.get(declared.name());
        return override == null
                ? declared
                : new LimitSettings(
                        declared.name(),
                        override.concurrent().orElse(declared.concurrent()),
                        override.starts().orElse(declared.starts()),
                        override.per().map(Duration::toMillis).orElse(declared.periodMillis()));
    }

    /** Returns the reason why an override has no effect on these actor types, if it has none. */
    static Optional<String> flawOf(LimitOverride override, Collection<ActorType<?, ?>> types) {
        var declared = new TreeMap<String, LimitSettings>();
        types.forEach(type -> type.limits().forEach(each -> declared.put(each.name(), each)));
        var limit = declared.get(override.name());
        if (limit == null) {
            return Optional.of("the limit " + override.name() + " is configured, but no @Limit with that name was"
                    + " found; the known limits are " + declared.keySet() + ". Check its spelling");
        }
        return override.per().isPresent() && override.starts().isEmpty() && limit.starts() == 0
                ? Optional.of("the configured period of the limit " + override.name()
                        + " has no effect, because the limit has no number of starts. Configure starts too")
                : Optional.empty();
    }
}
