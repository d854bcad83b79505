package dev.casty;

import java.lang.invoke.MethodType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Objects;

/**
 * An injection point: a {@code @Provided} parameter of an actor's constructor. Generated code creates requirements, and
 * a {@link Provider} resolves them.
 *
 * @param <T> the type of the dependency, boxed if it is primitive
 * @param actor the name of the actor's class, for error messages
 * @param parameter the name of the parameter
 * @param type the generic type of the dependency, such as {@code Repository<Cart>}
 * @param name the qualifier in {@code @Provided}; empty if there is none
 * @param optional whether the actor can be created without the dependency
 * @since 0.1.0
 */
public record Requirement<T>(String actor, String parameter, Type type, String name, boolean optional) {
    public Requirement {
        Objects.requireNonNull(actor, "actor");
        Objects.requireNonNull(parameter, "parameter");
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(name, "name");
    }

    /** Returns the erasure of the dependency's type, boxed if it is primitive. */
    @SuppressWarnings("unchecked") // generated code derives T and type from the same parameter
    public Class<T> rawType() {
        return (Class<T>) boxed(raw(type));
    }

    private static Class<?> raw(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic -> raw(generic.getRawType());
            case GenericArrayType array -> raw(array.getGenericComponentType()).arrayType();
            default ->
                throw new IllegalArgumentException(
                        "type must be a class, a parameterized type or an array type, but was " + type);
        };
    }

    /** Returns the wrapper class of a primitive type, and any other class unchanged. */
    static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    /** Returns a description for error messages, such as {@code "Payment takes shop.Bank as its parameter bank"}. */
    @Override
    public String toString() {
        return actor + " takes " + (name.isEmpty() ? "" : "the \"" + name + "\" of type ") + type.getTypeName()
                + " as its parameter " + parameter;
    }
}
