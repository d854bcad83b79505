package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Declaration.Kind;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Visibility;
import java.util.Comparator;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;

/** Reads the kind, visibility and modifiers of declarations. */
public final class Declarations {
    private Declarations() {}

    public static Declaration read(TypeElement type) {
        return read(type, effectiveVisibility(type), Origin.of(type));
    }

    public static Declaration read(TypeElement type, Visibility effectiveVisibility, Origin origin) {
        return new Declaration(
                ClassName.get(type),
                kind(type),
                visibility(type),
                effectiveVisibility,
                type.getKind().isInterface() || type.getModifiers().contains(Modifier.ABSTRACT),
                isInner(type),
                type.getTypeParameters().stream()
                        .map(each -> each.getSimpleName().toString())
                        .toList(),
                origin);
    }

    private static Kind kind(TypeElement type) {
        return switch (type.getKind()) {
            case RECORD -> Kind.RECORD;
            case ENUM -> Kind.ENUM;
            case INTERFACE -> Kind.INTERFACE;
            case ANNOTATION_TYPE -> Kind.ANNOTATION;
            default -> Kind.CLASS;
        };
    }

    public static boolean isInner(TypeElement type) {
        return type.getKind() == ElementKind.CLASS
                && type.getEnclosingElement() instanceof TypeElement enclosing
                && !enclosing.getKind().isInterface()
                && !type.getModifiers().contains(Modifier.STATIC);
    }

    public static Visibility visibility(Element element) {
        if (element.getEnclosingElement() instanceof TypeElement enclosing
                && enclosing.getKind().isInterface()
                && !element.getModifiers().contains(Modifier.PRIVATE)) {
            return Visibility.PUBLIC;
        }
        return visibility(element.getModifiers());
    }

    private static Visibility visibility(Set<Modifier> modifiers) {
        if (modifiers.contains(Modifier.PUBLIC)) {
            return Visibility.PUBLIC;
        }
        if (modifiers.contains(Modifier.PROTECTED)) {
            return Visibility.PROTECTED;
        }
        return modifiers.contains(Modifier.PRIVATE) ? Visibility.PRIVATE : Visibility.PACKAGE;
    }

    /** Returns the narrowest visibility of a class and its enclosing classes. */
    public static Visibility effectiveVisibility(TypeElement type) {
        return type.getEnclosingElement() instanceof TypeElement enclosing
                ? visibility(type).narrower(effectiveVisibility(enclosing))
                : visibility(type);
    }

    /**
     * Returns the non-static fields that a class itself declares. Those of a record are in the order of its components,
     * although ECJ lists them by name.
     */
    public static Stream<VariableElement> instanceFields(TypeElement type) {
        var components = type.getRecordComponents().stream()
                .map(each -> each.getSimpleName().toString())
                .toList();
        return ElementFilter.fieldsIn(type.getEnclosedElements()).stream()
                .filter(each -> !each.getModifiers().contains(Modifier.STATIC))
                .sorted(Comparator.comparingInt(
                        each -> components.indexOf(each.getSimpleName().toString())));
    }

    /** Returns the parameters of all constructors of a class. */
    public static Stream<VariableElement> constructorParameters(TypeElement type) {
        return ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                .flatMap(each -> each.getParameters().stream());
    }

    /** Returns the classes in a package or class, at any depth. */
    public static Stream<TypeElement> classesIn(Element around) {
        return ElementFilter.typesIn(around.getEnclosedElements()).stream().flatMap(Declarations::withNested);
    }

    /** Returns a class, followed by the classes that are nested in it at any depth. */
    public static Stream<TypeElement> withNested(TypeElement type) {
        return Stream.concat(Stream.of(type), classesIn(type));
    }

    public static TypeElement topLevel(TypeElement type) {
        return type.getEnclosingElement() instanceof TypeElement outer ? topLevel(outer) : type;
    }

    /** Returns an element, followed by the elements around it. */
    public static Stream<Element> withEnclosing(Element element) {
        return Stream.iterate(element, Objects::nonNull, Element::getEnclosingElement);
    }
}
