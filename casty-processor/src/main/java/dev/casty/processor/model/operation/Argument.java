package dev.casty.processor.model.operation;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Visibility;
import java.util.List;
import java.util.Set;

/**
 * A parameter of an operation that callers supply.
 *
 * @param visibility that of its type; private if generated code can't access the type
 * @param typeStableName the stable name that its class would have as a message; empty if it has no class
 * @param annotations its annotations that determine its stored form
 * @param isSensitive whether it or its type is {@code @Sensitive}
 * @param isResolved whether the names in its type and its annotations are known
 */
public record Argument(
        String name,
        TypeName type,
        Visibility visibility,
        String typeStableName,
        List<AnnotationSpec> annotations,
        boolean isSensitive,
        boolean isVarargs,
        boolean isProvided,
        boolean isResolved,
        Origin origin) {
    /** JLS 8.10.1. */
    private static final Set<String> ILLEGAL_NAMES =
            Set.of("clone", "finalize", "getClass", "hashCode", "notify", "notifyAll", "toString", "wait");

    /** Returns whether a record's component can have this name. */
    public boolean hasLegalName() {
        return !ILLEGAL_NAMES.contains(name);
    }

    public boolean canBeComponent() {
        return hasLegalName() && isResolved && visibility != Visibility.PRIVATE;
    }
}
