package dev.casty.processor.model.declaration;

import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeVariableName;
import java.util.List;

/**
 * Describes a constructor of an actor or behavior.
 *
 * @param providedParameters the {@code @Provided} parameters
 * @param varargs whether the last argument is variable-arity
 * @param safeVarargs whether it is annotated with {@code @SafeVarargs}
 * @param argumentVisibility the narrowest visibility of its argument types; private also if a provided type is private
 * @param resolved whether the compiler resolved all parameter types
 * @param origin the constructor, or the class if the constructor is implicit
 */
public record Constructor(
        Visibility visibility,
        List<TypeVariableName> typeVariables,
        List<Parameter> parameters,
        List<ProvidedParameter> providedParameters,
        boolean varargs,
        boolean safeVarargs,
        List<TypeName> thrown,
        Visibility argumentVisibility,
        boolean resolved,
        Origin origin) {
    public Constructor {
        typeVariables = List.copyOf(typeVariables);
        parameters = List.copyOf(parameters);
        providedParameters = List.copyOf(providedParameters);
        thrown = List.copyOf(thrown);
    }

    /** Returns the parameters that are not {@code @Provided}, which become the parameters of {@code spec(...)}. */
    public List<Parameter> arguments() {
        return parameters.stream()
                .filter(each -> each.role() != Parameter.Role.PROVIDED)
                .toList();
    }

    /** Returns whether both constructors would generate {@code spec} methods with the same erasure. */
    public boolean hasSameSpecAs(Constructor other) {
        return erasedArguments().equals(other.erasedArguments());
    }

    private List<TypeName> erasedArguments() {
        return arguments().stream().map(each -> TypeNames.erased(each.type())).toList();
    }
}
