package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.TypeNames;
import java.util.List;
import java.util.function.Function;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/** Determines the name under which an element is serialized: its {@code @StableName}, or else a default. */
public final class StableNames {
    /** Suppressing this code allows another class to have the same stable names. */
    private static final String SHARED = "CASTY-0209";

    /** The candidate default names of a permitted subtype, shortest first. */
    private static final List<Function<ClassName, String>> NAMES =
            List.of(ClassName::simpleName, TypeNames::of, ClassName::canonicalName);

    private StableNames() {}

    public static boolean mayBeShared(Element actor) {
        return Annotations.suppresses(actor, SHARED);
    }

    public static String of(Element element) {
        return of(element, element.getSimpleName().toString());
    }

    public static String of(Element element, String otherwise) {
        return Annotations.find(element, KnownTypes.STABLE_NAME)
                .flatMap(each -> Annotations.value(each, "value"))
                .flatMap(each -> Annotations.text(each.getValue()))
                .orElse(otherwise);
    }

    /**
     * Returns the name of a permitted subtype. Subtypes with the same simple name are distinguished by their enclosing
     * classes or packages, never by their order, which may change between versions.
     */
    public static String among(List<TypeElement> permitted, TypeElement type) {
        return NAMES.stream()
                .filter(naming -> permitted.stream()
                        .noneMatch(each ->
                                !each.equals(type) && named(each, naming).equals(named(type, naming))))
                .findFirst()
                .map(naming -> named(type, naming))
                .orElseGet(() -> of(type));
    }

    private static String named(TypeElement type, Function<ClassName, String> naming) {
        return of(type, naming.apply(ClassName.get(type)));
    }
}
