package dev.casty.processor.model.type;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.TypeNames;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Facts about whole classes that don't change how their values are encoded.
 *
 * @param dropped the names of the discarded fields or components of an actor, a behavior or a record
 * @param sensitive the classes without components, such as enums, whose values are sensitive
 * @param opaque the sensitive members of classes with a custom codec, such as {@code Card.number}
 * @param separate the records outside the actor's source file, which can be compiled again without it
 */
public record TypeMarks(
        Map<TypeName, List<String>> dropped, Set<TypeName> sensitive, List<String> opaque, Set<TypeName> separate) {
    public static final TypeMarks NONE = new TypeMarks(Map.of(), Set.of(), List.of(), Set.of());

    public TypeMarks {
        dropped = Map.copyOf(dropped);
        sensitive = Set.copyOf(sensitive);
        opaque = List.copyOf(opaque);
        separate = Set.copyOf(separate);
    }

    public List<String> droppedFrom(TypeName type) {
        return dropped.getOrDefault(TypeNames.erased(type), List.of());
    }

    public boolean isSeparateRecord(TypeName type) {
        return separate.contains(TypeNames.erased(type));
    }

    public boolean isSensitive(TypeName type) {
        return sensitive.contains(TypeNames.erased(type));
    }
}
