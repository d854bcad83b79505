package dev.casty.processor.generate.output;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;

/** Erases and boxes types for use in generated class literals and casts. */
public final class Erasure {
    private Erasure() {}

    public static TypeName of(TypeName type) {
        if (type instanceof ParameterizedTypeName generic) {
            return generic.rawType();
        }
        return type instanceof ArrayTypeName array ? ArrayTypeName.of(of(array.componentType())) : type;
    }

    /** Returns whether a cast to the type is unchecked. */
    public static boolean isUnchecked(TypeName type) {
        return type instanceof ParameterizedTypeName generic
                && generic.typeArguments().stream().anyMatch(each -> !isUnbounded(each));
    }

    private static boolean isUnbounded(TypeName argument) {
        return argument instanceof WildcardTypeName && argument.equals(RuntimeTypes.any());
    }

    /** Boxes a primitive, and converts {@code void} to {@code Void}. */
    public static TypeName boxed(TypeName type) {
        if (type.equals(TypeName.VOID)) {
            return RuntimeTypes.VOID;
        }
        return type.isPrimitive() ? type.box() : type;
    }
}
