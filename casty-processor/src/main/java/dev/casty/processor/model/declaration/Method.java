package dev.casty.processor.model.declaration;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import java.util.List;

/**
 * Describes a method of an actor or behavior that generated code calls.
 *
 * @param inherited whether it is declared in a supertype of the class being read
 * @param accessible whether code in the actor's package can call it
 * @param resolved whether the compiler resolved all types in its signature
 * @param origin the method, or the actor if the method is inherited from a class file
 */
public record Method(
        String name,
        ClassName declaredIn,
        boolean inherited,
        Visibility visibility,
        boolean accessible,
        boolean isStatic,

        List<String> typeParameters,
        List<Parameter> parameters,
        TypeName returnType,
        boolean resolved,
        Origin origin) {
    public Method {
        typeParameters = List.copyOf(typeParameters);
        parameters = List.copyOf(parameters);
    }

    /** Returns whether generated code can call the method, not considering the roles of its parameters. */
    public boolean callable() {
        return accessible && resolved && !isStatic && typeParameters.isEmpty();
    }

    /** Returns the method's name for diagnostics, as in {@code Cart.add}. */
    public String label() {
        return declaredIn.simpleName() + "." + name;
    }

    /** Returns the parameters with this role, in order. */
    public List<Parameter> parameters(Parameter.Role role) {
        return parameters.stream().filter(each -> each.role() == role).toList();
    }
}
