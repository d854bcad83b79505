package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.SubtypeNames;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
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
        return declared(element, KnownTypes.STABLE_NAME).orElse(otherwise);
    }

    /** Returns the stable name of a class that is identified by its binary name unless it declares another. */
    public static String ofClass(TypeElement type) {
        return of(type, ClassName.get(type).reflectionName());
    }

    private static Optional<String> declared(Element element, ClassName annotation) {
        return Annotations.find(element, annotation).flatMap(each -> Annotations.text(each, "value"));
    }

    /**
     * Returns the names under which a journal may have stored a message or an event before a rename: its binary name,
     * with or without the stable name of an enclosing actor, and with or without its own stable name if that is a
     * simple name.
     */
    public static List<String> aliases(TypeElement type) {
        var binaryName = ClassName.get(type).reflectionName();
        var stableName = of(type, binaryName);
        var aliases = new LinkedHashSet<String>();
        for (var each = type.getEnclosingElement();
                each instanceof TypeElement outer;
                each = each.getEnclosingElement()) {
            var outerName = ClassName.get(outer).reflectionName();
            if (Annotations.has(outer, KnownTypes.ACTOR)
                    && !of(outer, outerName).equals(outerName)) {
                aliases.add(binaryName);
                aliases.add(of(outer, outerName) + binaryName.substring(outerName.length()));
            }
        }
        if (SubtypeNames.isSimple(stableName)) {
            int length = type.getSimpleName().length();
            aliases.addAll(Stream.concat(Stream.of(binaryName), aliases.stream())
                    .map(each -> each.substring(0, each.length() - length) + stableName)
                    .toList());
        }
        aliases.remove(stableName);
        return List.copyOf(aliases);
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
                .orElseGet(() -> named(type, ClassName::simpleName));
    }

    private static String named(TypeElement type, Function<ClassName, String> naming) {
        return declared(type, KnownTypes.SUBTYPE_NAME).orElseGet(() -> of(type, naming.apply(ClassName.get(type))));
    }
}
