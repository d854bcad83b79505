package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Origin;

/**
 * A Kotlin declaration that generated Java code can't use, or that kapt's stubs don't show.
 *
 * @param subject the declaration, such as {@code Cart.add}
 * @param detail a value that depends on the kind; empty if the kind has none
 */
public record KotlinProblem(Kind kind, String subject, String detail, Origin origin) {

    /** The kinds of problems. */
    public enum Kind {
        /** A handler or hook is a suspending function. */
        SUSPEND,
        /** The signature of a handler or hook contains a value class. */
        MANGLED_FUNCTION,
        /** A handler or hook is invisible to Java for another reason. */
        HIDDEN_FUNCTION,
        /** An operation is internal, so its JVM name contains that of the module. */
        INTERNAL_OPERATION,
        /** An operation has an extension receiver, or a parameter that Java can't name. */
        UNNAMED_ARGUMENT,
        /** An operation has default arguments, and {@code @JvmOverloads} repeats it for each of them. */
        OVERLOADED_OPERATION,
        /** An annotated function is invisible to Java, and the compiler is too old to record its annotations. */
        UNKNOWN_ANNOTATIONS,
        /** An older compiler has put the annotations of a property on a constructor that is invisible to Java. */
        HIDDEN_ANNOTATIONS,
        /** The backing field of a durable property is invisible to Java. */
        HIDDEN_PROPERTY,
        /** The type of a durable property is a value class, named in the detail. */
        VALUE_PROPERTY,
        /** Every usable constructor takes a value class, named in the detail. */
        VALUE_CONSTRUCTOR,
        /** The actor or behavior is an {@code object}. */
        OBJECT,
        /** A class delegates an interface to an object that may have state of its own. */
        DELEGATION,
        /** An object or enum class has a mutable property; the detail is the annotation that exempts it. */
        SHARED_STATE,
        /** A constructor {@code val} of a durable actor can be modified in place, for the reason in the detail. */
        MUTABLE_CONFIGURATION,
        /** A {@code @Provided} parameter has a default value. */
        PROVIDED_DEFAULT,
        /** A signature contains a type that kapt replaced by {@code NonExistentClass}. */
        UNRESOLVED_TYPE,
        /** The result type of a handler or hook is inferred from a generated type, so kapt declares it as Object. */
        INFERRED_RESULT,
        /** The class's metadata can't be decoded, for the reason in the detail. */
        UNREADABLE_METADATA
    }
}
