package dev.casty.processor.model.type;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.TypeShape.Component;
import java.util.List;

/** Describes the parts of a Kotlin class that serialization needs in addition to its {@link TypeShape}. */
public sealed interface KotlinType {

    /**
     * A class that can't be serialized without losing part of it.
     *
     * @param property the property at fault; empty if it is the class itself
     * @param reason a clause that follows the name of the class or property, such as {@code "is private"}
     * @param help what to change
     */
    record Unsupported(String property, String reason, String help) implements KotlinType {}

    /**
     * A data class.
     *
     * @param properties the serialized properties, starting with those of the primary constructor
     * @param derived the read-only properties that are not serialized, because the constructor recomputes them
     */
    record DataClass(List<Property> properties, List<Derived> derived) implements KotlinType {
        public DataClass {
            properties = List.copyOf(properties);
            derived = List.copyOf(derived);
        }

        /** Returns the properties of the primary constructor. */
        public List<Property> parameters() {
            return properties.stream()
                    .filter(each -> each.restore() instanceof Argument)
                    .toList();
        }
    }

    /**
     * A serialized property.
     *
     * @param read the Java member that returns its value, such as {@code getNote()} or {@code note}
     * @param isMutable whether its value can change after construction
     * @param acceptsNull whether null is a legal value
     */
    record Property(Component component, String read, Restore restore, boolean isMutable, boolean acceptsNull) {
        /** Returns whether it is a parameter with a default value that generated code can use. */
        public boolean hasDefault() {
            return restore instanceof Argument argument && argument.hasDefault();
        }

        /** If stored data lacks it, such a property gets its default or, in the class body, keeps its initial value. */
        public boolean hasOwnValue() {
            return hasDefault() || !(restore instanceof Argument);
        }
    }

    /** How a deserialized value gets into its property. */
    sealed interface Restore {}

    /**
     * As an argument of the primary constructor.
     *
     * @param erasure the parameter's type in the class file
     */
    record Argument(TypeName erasure, boolean hasDefault) implements Restore {}

    /** By calling a setter. */
    record Setter(String name) implements Restore {}

    /** By assigning a field. */
    record Assignment() implements Restore {}

    /** By replacing the contents of the mutable collection that the constructor created. */
    record Refill() implements Restore {}

    /**
     * A read-only property outside the primary constructor.
     *
     * @param read the Java member that returns its value; empty if generated code must not or can't read it
     * @param isDelegated whether it is declared with {@code by}
     * @param isInherited whether a superclass declares it
     */
    record Derived(String name, String read, TypeName type, boolean isDelegated, boolean isInherited, Origin origin) {

        /** Returns whether generated code can compare its value with the recomputed one. */
        public boolean isVerified(TypeTable types) {
            return !read.isEmpty() && ValueEquality.isComparable(types, type);
        }
    }
}
