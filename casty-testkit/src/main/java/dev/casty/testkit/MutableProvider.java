package dev.casty.testkit;

import dev.casty.Provider;
import dev.casty.Provisions;
import dev.casty.Requirement;
import org.jspecify.annotations.Nullable;

/** Dependency injection bindings that a test can add after the system has started. */
final class MutableProvider implements Provider {
    private volatile Provisions bindings = Provisions.none();

    <T> void add(Class<T> type, String name, T value) {
        bindings = bindings.with(type, name, value);
    }

    @Override
    public @Nullable Object provide(Requirement<?> requirement) {
        return bindings.getOrNull(requirement);
    }

    @Override
    public boolean has(Requirement<?> requirement) {
        return bindings.flaw(requirement).isEmpty();
    }

    @Override
    public String toString() {
        return bindings.toString();
    }
}
