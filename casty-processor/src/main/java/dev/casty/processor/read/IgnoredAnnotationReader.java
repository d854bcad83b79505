package dev.casty.processor.read;

import dev.casty.processor.model.IgnoredAnnotation;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.NestedBehaviors;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.Suppressions;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;

/** Finds the Spring and Jakarta annotations that have no effect on an actor, its behaviors and their supertypes. */
public final class IgnoredAnnotationReader {
    private static final String NEEDS_BEAN = "CASTY-0416";
    private static final String NOT_INJECTED = "CASTY-0417";

    private IgnoredAnnotationReader() {}

    /** Returns the annotations whose warning is not suppressed, in source order. */
    public static List<IgnoredAnnotation> read(Compilation compilation, TypeElement actor) {
        var types = new LinkedHashSet<TypeElement>();
        Stream.concat(Stream.of(actor), NestedBehaviors.of(actor).stream())
                .forEach(each -> TypeHierarchy.of(each).classes().forEach(types::add));
        return types.stream()
                .filter(each -> !Compilation.qualifiedName(each).startsWith("java."))
                .flatMap(each -> declarations(compilation, each))
                .flatMap(each -> annotations(compilation, actor, each))
                .toList();
    }

    private static Stream<Element> declarations(Compilation compilation, TypeElement type) {
        return Stream.concat(
                Stream.of(type),
                type.getEnclosedElements().stream().flatMap(each -> candidates(compilation, type, each)));
    }

    /** The starter honors annotations on {@code @Provided} parameters. */
    private static Stream<? extends Element> candidates(Compilation compilation, TypeElement type, Element member) {
        return switch (member.getKind()) {
            case FIELD ->
                Stream.of(member).filter(each -> !isSetFromParameter(compilation, type, (VariableElement) each));
            case METHOD ->
                Stream.concat(
                        Stream.of(member),
                        ((ExecutableElement) member)
                                .getParameters().stream().filter(IgnoredAnnotationReader::asksForValidation));
            case CONSTRUCTOR ->
                ((ExecutableElement) member)
                        .getParameters().stream()
                                .filter(each -> (Annotations.has(type, KnownTypes.ACTOR) || Sagas.isSaga(type))
                                        && !Annotations.has(each, KnownTypes.annotation("Provided")));
            default -> Stream.empty();
        };
    }

    private static boolean asksForValidation(Element parameter) {
        return parameter.getAnnotationMirrors().stream()
                .flatMap(each -> ContainerAnnotations.matching(each).stream())
                .anyMatch(each -> each.name().startsWith("Valid"));
    }

    /**
     * Lombok copies the annotations of a final field to its constructor parameter, where they take effect. A matching
     * type is enough, because a class file may lack parameter names.
     */
    private static boolean isSetFromParameter(Compilation compilation, TypeElement type, VariableElement field) {
        var modifiers = field.getModifiers();
        if (!modifiers.contains(Modifier.FINAL)
                || modifiers.contains(Modifier.STATIC)
                || field.getConstantValue() != null) {
            return false;
        }
        return Declarations.constructorParameters(type)
                .anyMatch(each -> each.getSimpleName().contentEquals(field.getSimpleName())
                        || compilation.types().isSameType(each.asType(), field.asType()));
    }

    private static Stream<IgnoredAnnotation> annotations(Compilation compilation, TypeElement actor, Element element) {
        return element.getAnnotationMirrors().stream()
                .flatMap(annotation -> ContainerAnnotations.matching(annotation).stream()
                        .filter(match -> {
                            var code = match.purpose().injects() ? NOT_INJECTED : NEEDS_BEAN;
                            return !Suppressions.covers(element, code) && !Suppressions.covers(actor, code);
                        })
                        .map(match -> new IgnoredAnnotation(
                                annotation
                                        .getAnnotationType()
                                        .asElement()
                                        .getSimpleName()
                                        .toString(),
                                match.name(),
                                match.purpose(),
                                label(element),
                                compilation.isSource(element) ? Origin.of(element, annotation) : Origin.of(actor))));
    }

    private static String label(Element element) {
        var name = element.getSimpleName().toString();
        if (element.getKind() == ElementKind.PARAMETER) {
            var method = element.getEnclosingElement();
            return method != null && method.getKind() == ElementKind.METHOD
                    ? "the parameter " + name + " of " + label(method)
                    : "the constructor parameter " + name;
        }
        return !(element instanceof TypeElement) && element.getEnclosingElement() instanceof TypeElement owner
                ? owner.getSimpleName() + "." + name
                : name;
    }
}
