package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import java.util.List;

/** An event type for which an actor has an {@code Emitted} handler. */
public record FollowedType(ClassName name, String stableName, List<String> aliases) implements StoredType {
    public static final ClassName EMITTED = ClassName.get("dev.casty.stream", "Emitted");

    /** Returns the type of the handler's parameter, such as {@code Emitted<Cart.Event>}. */
    public TypeName message() {
        return ParameterizedTypeName.get(EMITTED, name);
    }
}
