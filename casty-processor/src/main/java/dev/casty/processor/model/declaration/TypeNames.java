package dev.casty.processor.model.declaration;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;
import java.util.stream.Collectors;

/** Formats type names without their packages, and erases their type arguments. */
public final class TypeNames {
    private TypeNames() {}

    /** Returns the type without packages, such as {@code Map<String, Cart.Item>}. */
    public static String of(TypeName type) {
        if (type instanceof ClassName name) {
            return String.join(".", name.simpleNames());
        }
        if (type instanceof ParameterizedTypeName generic) {
            return generic.typeArguments().stream()
                    .map(TypeNames::of)
                    .collect(Collectors.joining(", ", of(generic.rawType()) + "<", ">"));
        }
        if (type instanceof ArrayTypeName array) {
            return of(array.componentType()) + "[]";
        }
        return type.toString();
    }

    /** Returns the type without type arguments. Type variables and wildcards are not erased. */
    public static TypeName erased(TypeName type) {

        if (type instanceof ArrayTypeName array) {
            return ArrayTypeName.of(erased(array.componentType()));
        }
        return type instanceof ParameterizedTypeName generic ? generic.rawType() : type;
    }

    /** Returns the upper bound of a wildcard, and any other type unchanged. */
    public static TypeName upperBound(TypeName type) {
        return type instanceof WildcardTypeName wildcard
                ? upperBound(wildcard.upperBounds().get(0))
                : type;
    }
}
