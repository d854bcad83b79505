package dev.casty.processor.read.metadata;

import java.util.List;
import java.util.Set;

/**
 * A Kotlin class as its compiler describes it. Unlike kapt's Java stub, this includes the members that Java can't name.
 * Class names are qualified with dots throughout.
 *
 * @param sealedSubclasses the direct subclasses of a sealed class
 * @param constructors the constructors, the primary one first
 * @param delegatesInterface whether the class implements an interface with {@code by}
 */
public record ClassMetadata(
        Kind kind,
        List<String> sealedSubclasses,
        List<Constructor> constructors,
        List<Property> properties,
        List<Function> functions,
        List<EnumEntry> enumEntries,
        boolean delegatesInterface) {

    /** The kinds of classes that Casty treats differently. */
    public enum Kind {
        DATA_CLASS,
        VALUE_CLASS,
        SEALED,
        OBJECT,
        COMPANION,
        ENUM,
        OTHER
    }

    /**
     * A use of a type.
     *
     * @param className the class; empty for a type parameter
     * @param isNullable whether it is declared with {@code ?}
     * @param acceptsNull whether it may be nullable, as a type parameter, a platform type and a class that kapt could
     *     not resolve may be
     * @param arguments its type arguments
     */
    public record Type(String className, boolean isNullable, boolean acceptsNull, List<Type> arguments) {}

    public record Constructor(boolean isPrivate, List<Parameter> parameters) {}

    /** A parameter. {@code hasUnknownAnnotations} is as for a {@link Function}. */
    public record Parameter(String name, Type type, boolean hasDefault, boolean hasUnknownAnnotations) {}

    /**
     * A property.
     *
     * @param field the JVM name of its backing field or delegate field; empty if it has neither
     * @param getter the JVM name of its getter; empty if it has none
     * @param setter the JVM name of its setter; empty if it has none
     * @param annotations the annotations of its field, except source-only ones; Kotlin records them since 2.4
     */
    public record Property(
            String name,
            Type type,
            Set<Trait> traits,
            String field,
            String getter,
            String setter,
            Set<String> annotations) {

        public boolean is(Trait trait) {
            return traits.contains(trait);
        }
    }

    /** How a property is declared. */
    public enum Trait {
        VAR,
        PRIVATE,
        LATEINIT,
        DELEGATED,
        /** Its initializer is a compile-time constant. */
        CONSTANT,
        /** Its getter or setter is declared explicitly. */
        CUSTOM_ACCESSOR
    }

    /**
     * A function.
     *
     * @param jvmName its name in the class file, which is mangled if the signature contains a value class
     * @param parameters its parameters, without the receiver of an extension function
     * @param annotations its annotations; Kotlin records them since 2.4
     * @param hasUnknownAnnotations whether an older compiler recorded only that it has annotations
     */
    public record Function(
            String name,
            String jvmName,
            List<Parameter> parameters,
            Type result,
            Set<String> annotations,
            boolean hasUnknownAnnotations) {
        public List<String> parameterNames() {
            return parameters.stream().map(Parameter::name).toList();
        }
    }

    public record EnumEntry(String name, Set<String> annotations) {}
}
