package dev.casty.processor.model.declaration;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeVariableName;
import com.palantir.javapoet.WildcardTypeName;
import java.util.stream.Stream;

/**
 * Describes a {@code @Provided} constructor parameter, whose value is injected.
 *
 * @param name the value of the annotation; empty if it has none
 */
public record ProvidedParameter(Parameter parameter, String name, boolean nullable) {
    private static final ClassName OPTIONAL = ClassName.get("java.util", "Optional");

    /** Returns whether the parameter is an {@code Optional} of the provided type. */
    public boolean isOptional() {
        return parameter.type() instanceof ParameterizedTypeName generic
                && generic.rawType().equals(OPTIONAL)
                && !(generic.typeArguments().get(0) instanceof WildcardTypeName);
    }

    /** Returns the provided type, boxed and unwrapped from its {@code Optional}. */
    public TypeName type() {
        var type = parameter.type();
        if (isOptional()) {
            return ((ParameterizedTypeName) type).typeArguments().get(0);
        }
        return type.box();
    }

    /** Returns whether the constructor can be called if no value is provided. */
    public boolean mayBeAbsent() {
        return nullable || isOptional();
    }

    /** Returns whether the type is known at compile time, which means that it contains no type variable. */
    public boolean isProvidable() {
        return !hasVariable(type());
    }

    private static boolean hasVariable(TypeName type) {
        return switch (type) {
            case TypeVariableName _ -> true;
            case ArrayTypeName array -> hasVariable(array.componentType());
            case ParameterizedTypeName generic ->
                generic.typeArguments().stream().anyMatch(ProvidedParameter::hasVariable);
            case WildcardTypeName wildcard ->
                Stream.concat(wildcard.upperBounds().stream(), wildcard.lowerBounds().stream())
                        .anyMatch(ProvidedParameter::hasVariable);
            default -> false;
        };
    }
}
