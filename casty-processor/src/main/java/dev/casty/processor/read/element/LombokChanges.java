package dev.casty.processor.read.element;

import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Elements.Origin;

/**
 * Detects classes that Lombok has yet to modify, so that they can be deferred by one round. Other processors write new
 * files, which show up as unresolved names. Lombok changes the class itself, and does so after Casty has read it if it
 * comes later on the processor path.
 */
public final class LombokChanges {
    private static final Set<String> ADD_CONSTRUCTORS = Set.of(
            "lombok.AllArgsConstructor",
            "lombok.Builder",
            "lombok.Data",
            "lombok.NoArgsConstructor",
            "lombok.RequiredArgsConstructor",
            "lombok.experimental.SuperBuilder");

    /** Changed modifiers become visible only in the next round, even if Lombok runs first. */
    private static final Set<String> CHANGE_FIELDS = Set.of("lombok.Value", "lombok.experimental.FieldDefaults");

    private LombokChanges() {}

    /** Returns whether an actor or one of its behaviors may change in the next round. */
    public static boolean arePendingFor(TypeElement actor, Elements elements) {
        return Stream.concat(Stream.of(actor), NestedBehaviors.of(actor).stream())
                .anyMatch(each -> has(each, CHANGE_FIELDS)
                        || (has(each, ADD_CONSTRUCTORS) && hasDefaultConstructor(each, elements)));
    }

    private static boolean has(TypeElement type, Set<String> annotations) {
        return type.getAnnotationMirrors().stream()
                .anyMatch(each -> annotations.contains(each.getAnnotationType().toString()));
    }

    private static boolean hasDefaultConstructor(TypeElement type, Elements elements) {
        return ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                .anyMatch(each -> elements.getOrigin(each) == Origin.MANDATED);
    }
}
