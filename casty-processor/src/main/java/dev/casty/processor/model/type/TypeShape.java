package dev.casty.processor.model.type;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import java.util.List;

/** Describes the structure of a type, to the extent that serialization depends on it. */
public sealed interface TypeShape {
    record Primitive() implements TypeShape {}

    record Array(TypeName component) implements TypeShape {}

    record Enumeration(List<Constant> constants) implements TypeShape {}

    /** An enum constant and the name under which it is serialized. */
    record Constant(String name, String stableName) {}

    /** A record or Kotlin data class. Type arguments are substituted into the component types. */
    record Product(List<Component> components) implements TypeShape {
        public Product {
            components = List.copyOf(components);
        }
    }

    /** A record component or data class property, and the name under which it is serialized. */
    record Component(String name, String stableName, TypeName type, boolean isSensitive, boolean isRequired) {
        public Component(String name, String stableName, TypeName type) {
            this(name, stableName, type, false, false);
        }
    }

    /** A Kotlin {@code object}, whose only instance is the field {@code INSTANCE}. */
    record Singleton() implements TypeShape {}

    /**
     * A sealed type.
     *
     * @param alternatives its directly permitted subtypes
     * @param isAbstract whether every instance belongs to a permitted subtype
     */
    record Sum(List<Alternative> alternatives, boolean isAbstract) implements TypeShape {}

    /** A permitted subtype and its serialized name. Type arguments that can't be inferred are wildcards. */
    record Alternative(TypeName type, String stableName) {}

    /** A generated actor or union ref, from this or an earlier compilation. It supplies its own codec. */
    record Reference() implements TypeShape {}

    /** An untyped {@code ActorRef} or {@code UnionRef}. */
    record AnyReference(boolean isUnion) implements TypeShape {}

    /**
     * A {@code Recipient} or {@code ReplyTo}.
     *
     * @param isReplyTo whether it is a {@code ReplyTo}
     * @param messages the classes that can be sent to it, with sealed types expanded
     */
    record TypedRecipient(boolean isReplyTo, List<Alternative> messages) implements TypeShape {
        public TypedRecipient {
            messages = List.copyOf(messages);
        }
    }

    /**
     * Any other class or interface, including those of the JDK.
     *
     * @param arguments its type arguments, each of which has its own table entry
     */
    record Plain(ClassName name, List<TypeName> arguments) implements TypeShape {
        public Plain {
            arguments = List.copyOf(arguments);
        }
    }

    /**
     * A type with a custom codec, which is set with {@code @EncodedBy}.
     *
     * @param stableName the name that records which codec wrote a value
     * @param problem why generated code can't instantiate the codec, such as {@code "it is abstract"}; empty if it can
     */
    record Custom(ClassName codec, String stableName, String problem) implements TypeShape {}

    /**
     * A class that is not accessible from the actor's package.
     *
     * @param isPrivate whether it or an enclosing class is private
     */
    record Hidden(boolean isPrivate) implements TypeShape {}

    /** A type variable, a wildcard (whose upper bound has its own entry), or a type that is nested too deeply. */
    record Opaque() implements TypeShape {}

    /** An unresolved type, which the compiler reports. */
    record Unknown() implements TypeShape {}
}
