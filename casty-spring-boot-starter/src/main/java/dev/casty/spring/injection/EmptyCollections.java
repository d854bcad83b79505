package dev.casty.spring.injection;

import dev.casty.Provider;
import dev.casty.Requirement;
import java.lang.reflect.Array;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.CollectionFactory;

/**
 * Injects an empty collection, map or array if no bean matches, as Spring does for the constructor of a bean. It is the
 * last provider, so that it doesn't hide those of the application. A name in {@code @Provided} must still match.
 */
public final class EmptyCollections implements Provider {
    static boolean isCollection(Class<?> type) {
        return type.isArray()
                || CollectionFactory.isApproximableCollectionType(type)
                || CollectionFactory.isApproximableMapType(type);
    }

    @Override
    public @Nullable Object provide(Requirement<?> requirement) {
        if (!has(requirement)) {
            return null;
        }
        var type = requirement.rawType();
        if (type.isArray()) {
            return Array.newInstance(type.getComponentType(), 0);
        }
        return Map.class.isAssignableFrom(type)
                ? CollectionFactory.createMap(type, 0)
                : CollectionFactory.createCollection(type, 0);
    }

    @Override
    public boolean has(Requirement<?> requirement) {
        return !requirement.optional() && requirement.name().isEmpty() && isCollection(requirement.rawType());
    }

    @Override
    public Optional<String> explainMissing(Requirement<?> requirement) {
        return Optional.of(ConstructorInjector.NO_BEAN);
    }

    @Override
    public String toString() {
        return "empty collections";
    }
}
