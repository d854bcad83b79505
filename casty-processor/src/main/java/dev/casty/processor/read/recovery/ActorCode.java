package dev.casty.processor.read.recovery;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.model.type.TypeTable;
import dev.casty.processor.read.flow.Fields;
import dev.casty.processor.read.flow.ObjectFlow;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.FieldUses;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the checks know about a durable actor.
 *
 * @param mutable the persisted fields whose values can change without an assignment
 */
record ActorCode(Durable durable, TypeTable types, List<Field> mutable, ClassSource source, ObjectFlow flow) {
    /** Returns the construction, followed by the handlers. */
    Stream<Fields> runs() {
        return Stream.concat(Stream.of(flow.construction()), flow.handlers().stream());
    }

    /** Returns whether a field gets another value after construction. */
    boolean isReassigned(Field field) {
        return flow.handlers().stream()
                .anyMatch(each -> !each.assigned(field.name()).isEmpty());
    }

    /** Returns whether a method modifies the value of a field in place. */
    boolean isModified(Field field) {
        var uses = new FieldUses(field.name(), FieldUses.Shape.CONTAINER);
        return source.methods(List.of(field.name())).stream().anyMatch(each -> uses.isModifiedIn(each.tokens()));
    }

    /** Returns whether a field is a container whose elements are collections or arrays themselves. */
    boolean isNested(Field field) {
        return switch (types.shape(field.type())) {
            case TypeShape.Plain plain -> plain.arguments().stream().anyMatch(this::isContainer);
            case TypeShape.Array(var component) -> isContainer(component);
            default -> false;
        };
    }

    boolean isContainer(TypeName type) {
        return switch (types.shape(type)) {
            case TypeShape.Plain plain -> JdkTypes.isCollection(plain.name());
            case TypeShape.Array array -> true;
            default -> false;
        };
    }
}
