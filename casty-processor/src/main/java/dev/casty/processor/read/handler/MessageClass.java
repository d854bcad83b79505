package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.TypeElement;

/**
 * What is needed to match a handler with a message, whose class may be yet to be generated.
 *
 * @param lineage the class and all its supertypes
 */
record MessageClass(ClassName name, Set<ClassName> lineage) {
    static MessageClass of(TypeElement type) {
        return new MessageClass(
                ClassName.get(type),
                TypeHierarchy.of(type).classes().stream().map(ClassName::get).collect(Collectors.toSet()));
    }

    static MessageClass ofOperation(ClassName record) {
        return new MessageClass(record, Set.of(record, record.topLevelClassName()));
    }

    boolean isSubtypeOf(MessageClass other) {
        return lineage.contains(other.name());
    }
}
