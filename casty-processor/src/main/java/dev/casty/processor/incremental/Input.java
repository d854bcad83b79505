package dev.casty.processor.incremental;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.source.InputLog.Extent;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/** A top-level class from which code was generated, with a checksum of what mattered in it. */
record Input(ClassName type, Extent extent, int checksum) {
    /** The words that decide which classes a file names, and which of them it throws. */
    private static final Pattern OUTLINE =
            Pattern.compile("\\b(?:\\p{Lu}[\\p{L}\\p{N}_$]*|throw|refuse|fail|failedFuture|completeExceptionally)\\b");

    static Input of(Compilation compilation, ClassName type, Extent extent) {
        var parts = compilation.find(type.canonicalName()).map(each -> contents(compilation, each, extent));
        return new Input(type, extent, parts.map(List::hashCode).orElse(0));
    }

    boolean hasChanged(Compilation compilation) {
        return !equals(of(compilation, type, extent));
    }

    /** The result must not depend on whether the compiler reads the class from its source or from its class file. */
    private static List<?> contents(Compilation compilation, TypeElement type, Extent extent) {
        var files = compilation.names().sourceFiles();
        var text = files.textOf(type).toString();
        if (Compilation.isGenerated(type)) {
            return List.of();
        } else if (text.isEmpty()) {
            return extent == Extent.WHOLE ? declarations(type) : List.of();
        }
        var named = files.classesNamedBy(type).stream().map(Compilation::qualifiedName);
        var words = extent == Extent.WHOLE
                ? Stream.concat(Stream.of(text), annotationValues(type))
                : OUTLINE.matcher(text).results().map(MatchResult::group);
        return Stream.concat(named.filter(each -> !each.matches(".*(Ref|Context|Op)")), words)
                .toList();
    }

    /** An annotation may take its value from a constant in another file. */
    private static Stream<String> annotationValues(TypeElement type) {
        return withMembers(type)
                .flatMap(each -> each.getAnnotationMirrors().stream())
                .filter(each -> each.getAnnotationType().toString().startsWith("dev.casty."))
                .flatMap(each -> each.getElementValues().values().stream())
                .map(each -> each.getValue())
                .filter(each -> each instanceof String || each instanceof Number)
                .map(String::valueOf)
                .distinct()
                .sorted();
    }

    /** Describes a class that is always read from its class file. */
    private static List<String> declarations(TypeElement type) {
        return withMembers(type)
                .map(each -> each.getModifiers() + " " + each.asType() + " " + each + each.getAnnotationMirrors()
                        + (each instanceof TypeElement nested ? relatives(nested) : ""))
                .sorted()
                .toList();
    }

    private static String relatives(TypeElement type) {
        return type.getSuperclass() + " " + type.getInterfaces() + " " + type.getPermittedSubclasses() + " "
                + type.getRecordComponents();
    }

    private static Stream<Element> withMembers(TypeElement type) {
        return Declarations.withNested(type)
                .flatMap(each -> Stream.concat(Stream.of(each), each.getEnclosedElements().stream()))
                .flatMap(each -> Stream.concat(Stream.of(each), arguments(each)));
    }

    /** The names and annotations of an operation's parameters determine its stored form. */
    private static Stream<? extends Element> arguments(Element member) {
        return member instanceof ExecutableElement method && Operations.isDeclaredAsOne(method)
                ? method.getParameters().stream()
                : Stream.empty();
    }
}
