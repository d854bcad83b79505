package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.UninheritedAnnotations;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.TypeElement;

/**
 * Finds the settings that an actor loses by extending another actor. It inherits that actor's handlers and fields, but
 * not the annotations on its class.
 */
public final class UninheritedAnnotationReader {
    /** The annotations whose absence changes what an actor does without causing a compile error. */
    private static final List<ClassName> SETTINGS = List.of(
            KnownTypes.DURABLE,
            KnownTypes.SUPERVISED,
            KnownTypes.REQUEST_RETENTION,
            KnownTypes.STATE_VERSION,
            KnownTypes.QUERYABLE,
            EventReader.EVENT_LOG);

    private UninheritedAnnotationReader() {}

    /** Attributes each missing annotation to the nearest superclass that has it. */
    public static List<UninheritedAnnotations> read(TypeElement actor) {
        var remaining = new ArrayList<>(SETTINGS);
        var found = new ArrayList<UninheritedAnnotations>();
        for (var type : TypeHierarchy.of(actor).classes()) {
            var present = remaining.stream()
                    .filter(each -> Annotations.has(type, each))
                    .toList();
            remaining.removeAll(present);
            if (!present.isEmpty() && !type.equals(actor)) {
                found.add(new UninheritedAnnotations(
                        actor.getSimpleName().toString(),
                        type.getSimpleName().toString(),
                        present.stream().map(ClassName::simpleName).toList(),
                        Origin.of(actor)));
            }
        }
        return found;
    }
}
