package dev.casty.processor.model.operation;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.declaration.Visibility;
import java.util.List;
import java.util.Optional;

/**
 * A method that callers invoke by name, and the record that is generated for its arguments.
 *
 * @param holder the actor or behavior that has the method
 * @param annotations the method's annotations that determine its stored form
 * @param deprecation its {@code @Deprecated} annotation
 * @param visibility the declared visibility of the method
 */
public record Operation(
        ClassName holder,
        String name,
        ClassName record,
        String stableName,
        List<String> aliases,
        List<Argument> arguments,
        List<AnnotationSpec> annotations,
        Optional<AnnotationSpec> deprecation,
        Visibility visibility,
        Origin origin) {
    /** Returns the name as the user wrote it, such as {@code Cart.add}. */
    public String label() {
        return TypeNames.of(holder) + "." + name;
    }

    /** Returns the arguments that the record has components for, which is all of them unless there is an error. */
    public List<Argument> components() {
        return arguments.stream().filter(Argument::canBeComponent).toList();
    }

    /** Returns the narrowest visibility of the types of the arguments. */
    public Visibility argumentVisibility() {
        return arguments.stream().map(Argument::visibility).reduce(Visibility.PUBLIC, Visibility::narrower);
    }

    /** Returns what distinguishes the generated methods from their overloads. */
    public Signature signature() {
        List<TypeName> types = arguments.stream().map(Argument::type).toList();
        return Signature.of(name, types);
    }
}
