package dev.casty.runtime.durable.fields;

import dev.casty.runtime.classfile.ClassFile;
import dev.casty.runtime.classfile.initial.Construction;
import dev.casty.runtime.classfile.initial.Variability;
import dev.casty.spi.StateType;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Applies the analysis of an actor's constructors to its persisted fields. */
final class FieldVariability {
    private FieldVariability() {}

    /** Returns the result for each field, by its number. Reads class files, so the caller should keep it. */
    static List<Variability> of(StateType<?> type, Class<?> actorClass, Map<String, String> implementations) {
        var judged = Construction.analyze(actorClass, implementations).orElse(null);
        if (judged == null) {
            return Collections.nCopies(type.size(), Variability.UNKNOWN);
        }
        var accessed = accessedFields(type);
        var numbers = IntStream.range(0, type.size()).boxed().toList();
        var unmatched = new HashMap<>(judged);
        numbers.stream()
                .map(each -> type.key(each).name())
                .filter(accessed::contains)
                .forEach(unmatched::remove);
        // A field with a stable name may be any of the remaining ones, and a @SaveState method may read them all.
        var otherwise = unmatched.values().stream().allMatch(each -> each == Variability.FIXED)
                ? Variability.FIXED
                : Variability.UNKNOWN;
        return numbers.stream()
                .map(each -> type.key(each).name())
                .map(name -> accessed.contains(name) ? judged.getOrDefault(name, otherwise) : otherwise)
                .toList();
    }

    private static Set<String> accessedFields(StateType<?> type) {
        return ClassFile.of(type.getClass()).stream()
                .flatMap(ClassFile::accessedFields)
                .map(ClassFile.FieldRef::name)
                .collect(Collectors.toSet());
    }
}
