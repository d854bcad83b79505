package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/**
 * Collects the declared and inherited methods of a class with their Casty annotations. An override replaces the
 * overridden method and inherits its annotations, so an overridden handler remains a handler.
 */
public final class Members {
    private final Elements elements;
    private final TypeElement type;
    private final List<Member> members = new ArrayList<>();
    private final Map<String, List<Member>> byName = new HashMap<>();

    private Members(Elements elements, TypeElement type) {
        this.elements = elements;
        this.type = type;
    }

    /**
     * A method with the Casty annotations on it and on the methods it overrides.
     *
     * @param declarations the method itself, followed by the methods it overrides, nearest first
     */
    public record Member(ExecutableElement method, List<ExecutableElement> declarations) {
        /** Returns an annotation from the nearest declaration that has it. */
        public Optional<AnnotationMirror> find(ClassName annotation) {
            return declarations.stream()
                    .flatMap(each -> Annotations.find(each, annotation).stream())
                    .findFirst();
        }
    }

    /** Returns all methods in source order, declared ones before inherited ones. */
    public static List<Member> of(Elements elements, TypeElement type, TypeHierarchy hierarchy) {
        var reader = new Members(elements, type);
        for (var each : hierarchy.classes()) {
            if (!each.getQualifiedName().contentEquals("java.lang.Object")) {
                ElementFilter.methodsIn(each.getEnclosedElements()).forEach(reader::add);
            }
        }
        return reader.members;
    }

    /** Returns the members that declare or inherit one of Casty's annotations. */
    public static Stream<Member> annotated(List<Member> members, ClassName annotation) {
        return members.stream().filter(each -> each.find(annotation).isPresent());
    }

    private void add(ExecutableElement method) {
        var sameName = byName.computeIfAbsent(method.getSimpleName().toString(), _ -> new ArrayList<>());
        for (var each : sameName) {
            if (overrides(each.method(), method)) {
                each.declarations().add(method);
                return;
            }
        }
        var member = new Member(method, new ArrayList<>(List.of(method)));
        members.add(member);
        sameName.add(member);
    }

    /** For javac, a type that has yet to be generated equals every other, so an overload would count as an override. */
    private boolean overrides(ExecutableElement method, ExecutableElement inherited) {
        return !Objects.equals(method.getEnclosingElement(), inherited.getEnclosingElement())
                && elements.overrides(method, inherited, type)
                && IntStream.range(0, method.getParameters().size())
                        .noneMatch(at -> differByName(
                                method.getParameters().get(at).asType(),
                                inherited.getParameters().get(at).asType()));
    }

    private static boolean differByName(TypeMirror first, TypeMirror second) {
        if (first instanceof ArrayType one && second instanceof ArrayType other) {
            return differByName(one.getComponentType(), other.getComponentType());
        }
        return (first.getKind() == TypeKind.ERROR || second.getKind() == TypeKind.ERROR)
                && simpleNameOf(first)
                        .flatMap(one -> simpleNameOf(second).filter(other -> !other.equals(one)))
                        .isPresent();
    }

    /** Returns empty for a type variable. */
    private static Optional<String> simpleNameOf(TypeMirror type) {
        if (type instanceof DeclaredType declared) {
            var name = declared.asElement().getSimpleName().toString();
            return Optional.of(name.substring(name.lastIndexOf('.') + 1));
        }
        return type.getKind() == TypeKind.TYPEVAR
                ? Optional.empty()
                : Optional.of(type.getKind().name());
    }
}
