package dev.casty.processor.read.recovery;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.SerializabilityCheck;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.model.type.TypeTable;
import dev.casty.processor.read.flow.Fields;
import dev.casty.processor.read.flow.ObjectFlow;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.FieldUses;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The analyzed source of a durable actor, shared by the recovery checks. */
final class ActorCode {
    private final Durable durable;
    private final TypeTable types;
    private final List<Field> mutable;
    private final ClassSource source;
    private final ObjectFlow flow;
    private final Map<String, Boolean> modifiedFields = new HashMap<>();
    private final Map<TypeName, Set<TypeName>> modifiableParts = new HashMap<>();

    /** {@code mutable} are the persisted fields whose values can change without an assignment. */
    ActorCode(Durable durable, TypeTable types, List<Field> mutable, ClassSource source) {
        this.durable = durable;
        this.types = types;
        this.mutable = mutable;
        this.source = source;
        flow = new ObjectFlow(source, durable.fieldNames());
    }

    Durable durable() {
        return durable;
    }

    TypeTable types() {
        return types;
    }

    List<Field> mutable() {
        return mutable;
    }

    ClassSource source() {
        return source;
    }

    ObjectFlow flow() {
        return flow;
    }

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
        return modifiedFields.computeIfAbsent(field.name(), _ -> anyMethod(field, FieldUses::isModifiedIn));
    }

    /** Returns whether a method assigns a field or modifies its value. */
    boolean changes(Field field) {
        return isModified(field) || anyMethod(field, FieldUses::isAssignedIn);
    }

    /** Returns whether any method that can see the field uses it in this way. */
    boolean anyMethod(Field field, BiPredicate<FieldUses, Tokens> use) {
        var uses = new FieldUses(field.name(), FieldUses.Shape.CONTAINER);
        return source.methods(List.of(field.name())).stream().anyMatch(each -> use.test(uses, each.tokens()));
    }

    /** Returns whether a value of this type, or a part of it, can be modified in place. */
    boolean isModifiable(TypeName type) {
        return isContainer(type) || !modifiableParts(type).isEmpty();
    }

    /** Returns whether there are modifiable objects inside the value of a field. */
    boolean isNested(Field field) {
        return !modifiableParts(field.type()).isEmpty();
    }

    boolean isModifiableRecord(String simpleName) {
        return types.shapes().keySet().stream()
                .anyMatch(each -> TypeNames.erased(each) instanceof ClassName name
                        && name.simpleName().equals(simpleName)
                        && !modifiableParts(each).isEmpty());
    }

    /** Returns the types that are stored as part of a value of this type, including itself. */
    Set<TypeName> storedTypes(TypeName type) {
        return new SerializabilityCheck(types, new TypeFormatter(ClassName.OBJECT)).serializedTypes(type);
    }

    boolean haveCommonParts(Field field, Field other) {
        return !Collections.disjoint(modifiableParts(field.type()), modifiableParts(other.type()));
    }

    private Set<TypeName> modifiableParts(TypeName type) {
        return modifiableParts.computeIfAbsent(type, _ -> {
            var found = new HashSet<TypeName>();
            addParts(type, found, new HashSet<>());
            return found;
        });
    }

    /**
     * Most lists in records never change, so a component counts only if the source modifies it through its accessor.
     */
    private void addParts(TypeName type, Set<TypeName> found, Set<TypeName> seen) {
        Stream<TypeName> parts = !seen.add(type)
                ? Stream.empty()
                : switch (types.shape(type)) {
                    case TypeShape.Plain plain -> plain.arguments().stream();
                    case TypeShape.Array(var component) -> Stream.of(component);
                    case TypeShape.Sum sum -> sum.alternatives().stream().map(TypeShape.Alternative::type);
                    case TypeShape.Product(var components) ->
                        components.stream()
                                .filter(each -> !isContainer(each.type()) || isComponentModified(each.name()))
                                .map(TypeShape.Component::type);
                    default -> Stream.empty();
                };
        parts.forEach(each -> {
            if (isContainer(each)) {
                found.add(each);
            }
            addParts(each, found, seen);
        });
    }

    private boolean isComponentModified(String name) {
        var uses = new FieldUses(name, FieldUses.Shape.CONTAINER);
        var ownMethods = source.records().flatMap(each -> each.members().stream());
        return ownMethods.filter(SourceMember::isMethod).anyMatch(each -> uses.isModifiedIn(each.tokens()))
                || Stream.concat(source.methods(List.of()).stream(), source.nestedTypes().stream())
                        .anyMatch(each -> uses.isModifiedAsComponentIn(each.tokens()));
    }

    boolean isContainer(TypeName type) {
        return switch (types.shape(type)) {
            case TypeShape.Plain plain -> JdkTypes.isCollection(plain.name());
            case TypeShape.Array _ -> true;
            default -> false;
        };
    }
}
