package dev.casty.processor.model.type;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.TypeNames;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Maps every type that is reachable from an actor's messages and state to its structure. It is a table rather than a
 * tree because types may be recursive, so a traversal must track the types it has visited.
 *
 * @param shapes the entries; a type without one is {@link TypeShape.Opaque}
 * @param sensitive the stable names of the fields and components whose values are redacted
 * @param kotlin additional facts about the Kotlin classes among the entries
 */
public record TypeTable(
        Map<TypeName, TypeShape> shapes,
        SortedSet<String> sensitive,
        Map<TypeName, KotlinType> kotlin,
        TypeMarks marks) {
    public TypeTable {
        shapes = Map.copyOf(shapes);
        kotlin = Map.copyOf(kotlin);
        sensitive = Collections.unmodifiableSortedSet(new TreeSet<>(sensitive));
    }

    /** Creates a table without sensitive fields or Kotlin classes. */
    public TypeTable(Map<TypeName, TypeShape> shapes) {
        this(shapes, Collections.emptySortedSet(), Map.of(), TypeMarks.NONE);
    }

    /** Returns the facts about a Kotlin class; empty for other types, and for a class that has a custom codec. */
    public Optional<KotlinType> kotlinType(TypeName type) {
        var bound = TypeNames.upperBound(type);
        return shape(bound) instanceof TypeShape.Custom ? Optional.empty() : Optional.ofNullable(kotlin.get(bound));
    }

    /** Returns the facts about a data class that has a generated codec. */
    public Optional<KotlinType.DataClass> dataClass(TypeName type) {
        return kotlinType(type).filter(KotlinType.DataClass.class::isInstance).map(KotlinType.DataClass.class::cast);
    }

    /** Returns the structure of a type, or of the upper bound of a wildcard. */
    public TypeShape shape(TypeName type) {
        return shapes.getOrDefault(TypeNames.upperBound(type), new TypeShape.Opaque());
    }

    /** Returns the member that reads a component of a record or data class, such as {@code total()}. */
    public String accessor(TypeName type, TypeShape.Component component) {
        return dataClass(type).stream()
                .flatMap(each -> each.properties().stream())
                .filter(each -> each.component().name().equals(component.name()))
                .map(KotlinType.Property::read)
                .findFirst()
                .orElse(component.name() + "()");
    }
}
