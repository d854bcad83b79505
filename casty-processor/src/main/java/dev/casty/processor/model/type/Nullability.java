package dev.casty.processor.model.type;

import java.util.List;

/**
 * What a Kotlin property's type and its type arguments declare about null. At most one of the two flags is set. Neither
 * is set for a Java type, a platform type or a type parameter.
 *
 * @param isNullable whether null is declared to be a legal value
 * @param rejectsNull whether null is declared to be illegal
 */
public record Nullability(boolean isNullable, boolean rejectsNull, List<Nullability> arguments) {
    public static final Nullability UNKNOWN = new Nullability(false, false, List.of());

    /** Returns the nullability of a type argument, or of the elements of an array. */
    public Nullability argument(int index) {
        return index < arguments.size() ? arguments.get(index) : UNKNOWN;
    }
}
