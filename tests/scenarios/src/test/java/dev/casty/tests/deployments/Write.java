package dev.casty.tests.deployments;

import dev.casty.tests.deployments.Type.Many;
import dev.casty.tests.deployments.Type.Shape;
import java.util.List;

/** The ways in which a handler of the old release changes the state. */
enum Write {
    /** Changes a field that no change affects. */
    OTHER_FIELD,
    APPEND,
    REMOVE,
    /** Assigns a new collection with the same elements. */
    COPY,
    /** Changes one component, in a copy of its record. */
    MODIFY,
    /** Creates a new element of a collection, or a new value for any other field. */
    REPLACE,
    /** Clears the sensitive parts that the release has, and calls {@code erase}. */
    ERASE;

    /** Returns the writes that apply to a field. */
    static List<Write> of(Value field, Type type) {
        return isCollection(type) && !field.children().isEmpty()
                ? List.of(APPEND, APPEND, REMOVE, COPY, MODIFY, REPLACE)
                : List.of(MODIFY, REPLACE);
    }

    static boolean isCollection(Type type) {
        return type instanceof Many many && many.shape() != Shape.OPTIONAL;
    }

    /** Returns the field's value afterward. */
    Value applyTo(Value field, Type type, Values values) {
        if (this == MODIFY) {
            return values.modified(field, type);
        }
        if (!(type instanceof Many many) || field.children().isEmpty()) {
            return values.replaced(field, type);
        }
        var key = values.oneOf(List.copyOf(field.children().keySet()));
        return switch (this) {
            case APPEND -> values.appended(field, many);
            case REMOVE -> field.without(key);
            case REPLACE -> field.with(key, values.replaced(field.child(key), many.element()));
            default -> field;
        };
    }
}
