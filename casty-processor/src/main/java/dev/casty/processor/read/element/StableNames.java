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
import org.jspecify.annotations.Nullable;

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
        var name = ClassName.get(type);
        var stableName = of(type, name.reflectionName());
        var simpleNames = SubtypeNames.isSimple(stableName) ? List.of(stableName) : List.<String>of();
        return aliases(name, type.getEnclosingElement(), stableName, simpleNames);
    }

    /** Returns the stable name of an operation, which by default is that of a record that is nested in its actor. */
    public static String ofOperation(TypeElement actor, Element method) {
        return of(method, ofClass(actor) + "$" + capitalized(method.getSimpleName()));
    }

    /** Returns the aliases of that record. A simple stable name counts as the earlier name of the method. */
    public static List<String> aliasesOfOperation(TypeElement actor, Element method) {
        var stableName = ofOperation(actor, method);
        var simpleNames = SubtypeNames.isSimple(stableName) && !stableName.isEmpty()
                ? List.of(capitalized(stableName))
                : List.<String>of();
        var record = ClassName.get(actor).nestedClass(capitalized(method.getSimpleName()));
        return aliases(record, actor, stableName, simpleNames);
    }

    public static String capitalized(CharSequence name) {
        int first = Character.codePointAt(name, 0);
        return Character.toString(Character.toUpperCase(first))
                + name.subSequence(Character.charCount(first), name.length());
    }

    private static List<String> aliases(
            ClassName type, @Nullable Element enclosing, String stableName, List<String> earlierSimpleNames) {
        var binaryName = type.reflectionName();
        var aliases = new LinkedHashSet<String>();
        for (var each = enclosing; each instanceof TypeElement outer; each = each.getEnclosingElement()) {
            var outerName = ClassName.get(outer).reflectionName();
            if (Annotations.has(outer, KnownTypes.ACTOR)
                    && !of(outer, outerName).equals(outerName)) {
                aliases.add(binaryName);
                aliases.add(of(outer, outerName) + binaryName.substring(outerName.length()));
            }
        }
        int length = type.simpleName().length();
        for (var simpleName : earlierSimpleNames) {
            aliases.addAll(Stream.concat(Stream.of(binaryName), aliases.stream())
                    .map(each -> each.substring(0, each.length() - length) + simpleName)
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
