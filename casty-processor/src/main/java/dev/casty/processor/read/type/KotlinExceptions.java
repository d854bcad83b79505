package dev.casty.processor.read.type;

import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;

/**
 * Finds the exceptions that a Kotlin actor may throw. Kotlin has no checked exceptions, and kapt's stubs have no method
 * bodies in which {@link ThrowStatements} could find a {@code throw}. The candidates are therefore all classes that the
 * actor's file can name without a qualifier, apart from wildcard imports of libraries.
 */
final class KotlinExceptions {
    private KotlinExceptions() {}

    /** Returns the exception classes in the actor's package and imports; none for a Java actor. */
    static List<TypeElement> of(Compilation compilation, TypeElement actor) {
        if (!KotlinClass.isKotlin(actor)) {
            return List.of();
        }
        var imported = compilation.names().sourceFiles().importsOf(actor).stream()
                .flatMap(each -> imported(compilation, each));
        return Stream.concat(Declarations.classesIn(KotlinClass.packageOf(actor)), imported)
                .filter(each -> TypeHierarchy.of(each).contains(KnownTypes.THROWABLE))
                .toList();
    }

    private static Stream<TypeElement> imported(Compilation compilation, String name) {
        if (!name.endsWith(".*")) {
            return compilation.find(name).stream();
        }
        var packageName = name.substring(0, name.length() - 2);
        return compilation.sources().stream().anyMatch(each -> each.startsWith(packageName + "."))
                ? Stream.ofNullable(compilation.elements().getPackageElement(packageName))
                        .flatMap(Declarations::classesIn)
                : Stream.empty();
    }
}
