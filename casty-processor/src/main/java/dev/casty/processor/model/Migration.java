package dev.casty.processor.model;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.type.TypeShape.Component;
import dev.casty.processor.model.type.TypeShape.Product;
import dev.casty.processor.model.type.TypeTable;
import java.util.List;
import java.util.Set;

/**
 * A {@code @Migrate} method. Its inputs and outputs are only meaningful if the method has a valid signature.
 *
 * @param from the version that it reads
 * @param method the method
 * @param isOfSavedState whether it converts the value of a {@code @SaveState} method rather than fields
 * @param defaulted the inputs that the method expects to be missing from some states
 * @param isLossy whether it is a {@code @Revert} method that doesn't have to restore the stored values
 * @param sameMeaning the binary names of the stored classes that it is declared not to affect
 */
public record Migration(
        int from,
        Method method,
        boolean isOfSavedState,
        Set<String> defaulted,
        boolean isLossy,
        Set<String> sameMeaning) {
    /** The name under which the value of a {@code @SaveState} method is stored, as in {@code StateType.CUSTOM}. */
    public static final String SAVED_STATE = "@state";

    /** Returns the type of the method's parameter. */
    public TypeName parameterType() {
        return method.parameters().get(0).type();
    }

    /** Returns the stored fields that the migration reads and removes. */
    public List<Component> inputs(TypeTable types) {
        return fields(parameterType(), types);
    }

    /** Returns the fields that the migration writes. */
    public List<Component> outputs(TypeTable types) {
        return fields(method.returnType(), types);
    }

    private List<Component> fields(TypeName type, TypeTable types) {
        return isOfSavedState
                ? List.of(new Component("saved", SAVED_STATE, type))
                : ((Product) types.shape(type)).components();
    }
}
