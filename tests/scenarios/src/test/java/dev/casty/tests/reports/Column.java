package dev.casty.tests.reports;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A component of a view's row.
 *
 * @param source its type in source code
 * @param expression how the actor computes it
 * @param value how the model computes it
 */
record Column(String name, ValueType type, String source, boolean isIndexed, String expression, Formula value) {
    /** The model's counterpart of an expression. */
    @FunctionalInterface
    interface Formula {
        @Nullable
        Object of(Account account);
    }

    static Column of(String name, ValueType type, String expression, Formula value) {
        return new Column(name, type, type.source, false, expression, value);
    }

    static Column of(Field field) {
        return of(field.name(), field.type(), field.name(), account -> account.value(field));
    }

    Column indexed(boolean changed) {
        return new Column(name, type, source, changed, expression, value);
    }

    Column named(String changed) {
        return new Column(changed, type, source, isIndexed, expression, value);
    }

    /** Returns its name in the SQL view. */
    String label() {
        return name.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }
}
