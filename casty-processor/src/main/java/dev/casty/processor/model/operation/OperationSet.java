package dev.casty.processor.model.operation;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.GeneratedName;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The operations of an actor.
 *
 * @param usesMethods whether the actor declares {@code methods = true}
 * @param type the sealed interface of their records, which is generated only if there is an operation
 * @param isAccessible whether generated code can name the actor, and so the types that are nested in it
 * @param operations one for each record, in source order
 * @param inheritedFrom the superclass that has operations, which is an error
 * @param taken the signatures of the ref's other methods
 * @param isResolved whether all names that the records need are known
 */
public record OperationSet(
        boolean usesMethods,
        GeneratedName type,
        boolean isAccessible,
        List<Operation> operations,
        Optional<ClassName> inheritedFrom,
        Set<Signature> taken,
        boolean isResolved) {
    /**
     * The names that select a way to call. A ref with operations can never gain an instance method with another name,
     * because it could clash with a user's operation, so {@code with} is kept for later options.
     */
    public static final List<String> RESERVED_NAMES = List.of("send", "ask", "askAsync", "once", "within", "with");

    /** Returns whether the ref can't have a method for an operation. */
    public boolean clashes(Operation operation) {
        return RESERVED_NAMES.contains(operation.name()) || taken.contains(operation.signature());
    }

    /** Returns whether the records are generated. */
    public boolean hasRecords() {
        return !operations.isEmpty() && type.isFree() && isAccessible;
    }
}
