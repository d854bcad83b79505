package dev.casty.processor.generate.output;

import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;

/** Determines which generated casts are unchecked because of erasure. */
public final class Erasure {
    private Erasure() {}

    /** Returns whether a cast to the type is unchecked. */
    public static boolean isUnchecked(TypeName type) {
        return type instanceof ParameterizedTypeName generic
                && generic.typeArguments().stream().anyMatch(each -> !each.equals(RuntimeTypes.any()));
    }
}
