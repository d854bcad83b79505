package dev.casty.spi;

import java.util.Set;

/**
 * The fields of a durable actor that {@code @Queryable} exposes to database queries.
 *
 * @param isAll whether the whole state is exposed
 * @param names the stable names of the exposed fields, unless the whole state is exposed
 * @param hidden the names of the fields and record components that {@code @Sensitive} redacts
 * @since 0.1.0
 */
public record QueryableFields(boolean isAll, Set<String> names, Set<String> hidden) {
    /** Selects the whole state, except for redacted values. */
    public static QueryableFields all(Set<String> hidden) {
        return new QueryableFields(true, Set.of(), hidden);
    }

    /** Selects the named fields, except for redacted values. */
    public static QueryableFields of(Set<String> names, Set<String> hidden) {
        return new QueryableFields(false, names, hidden);
    }

    /** Returns whether the field with this name is selected and not redacted. */
    public boolean has(String name) {
        return (isAll || names.contains(name)) && !hidden.contains(name);
    }
}
