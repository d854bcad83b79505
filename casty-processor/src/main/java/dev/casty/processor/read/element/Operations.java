package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;

/** Recognizes the {@code @On} methods that are operations, and the records that are generated for them. */
public final class Operations {
    private Operations() {}

    /** Returns whether an actor declares {@code methods = true}. */
    public static boolean areEnabledIn(Element actor) {
        return Annotations.find(actor, KnownTypes.ACTOR)
                .filter(each -> Annotations.isSet(each, "methods"))
                .isPresent();
    }

    /** Returns the declarations of the operations of an actor or behavior, including inherited ones. */
    public static List<ExecutableElement> in(Elements elements, TypeElement type) {
        var hierarchy = TypeHierarchy.of(type);
        if (hierarchy.classes().stream().noneMatch(Operations::isInActorWithMethods)) {
            return List.of();
        }
        return Members.of(elements, type, hierarchy).stream()
                .flatMap(each -> declarationOf(each).stream())
                .toList();
    }

    /** Returns the nearest declaration with {@code @On}. An override of a message's handler remains such a handler. */
    public static Optional<ExecutableElement> declarationOf(Members.Member member) {
        var annotated = member.declarations().stream()
                .filter(each -> Annotations.has(each, KnownTypes.ON))
                .toList();
        return annotated.stream().allMatch(Operations::isDeclaredAsOne)
                ? annotated.stream().findFirst()
                : Optional.empty();
    }

    /** Returns whether a method has a plain {@code @On}, and is inside an actor with {@code methods = true}. */
    public static boolean isDeclaredAsOne(ExecutableElement method) {
        return Annotations.has(method, KnownTypes.ON) && namedMessage(method).isEmpty() && isInActorWithMethods(method);
    }

    private static boolean isInActorWithMethods(Element element) {
        return Declarations.withEnclosing(element)
                .filter(each -> Annotations.has(each, KnownTypes.ACTOR))
                .limit(1)
                .anyMatch(Operations::areEnabledIn);
    }

    /** Returns the class in a method's {@code @On}. If it is unresolved, the value may be a string. */
    public static Optional<AnnotationValue> namedMessage(Element method) {
        return Annotations.find(method, KnownTypes.ON)
                .flatMap(each -> Annotations.value(each, "value"))
                .filter(each -> !(each.getValue() instanceof TypeMirror type && type.getKind() == TypeKind.VOID));
    }

    /** Returns the actor that a class was generated for, if it is the interface of its operations or one of the records. */
    public static Optional<TypeElement> actorOf(TypeElement type) {
        var outer = Declarations.topLevel(type);
        if (outer.getKind() != ElementKind.INTERFACE || !Compilation.isGenerated(outer)) {
            return Optional.empty();
        }
        return outer.getInterfaces().stream()
                .filter(each -> classOf(each).map(ClassName::get).anyMatch(KnownTypes.OPERATION::equals))
                .flatMap(each -> ((DeclaredType) each).getTypeArguments().stream())
                .flatMap(Operations::classOf)
                .findFirst();
    }

    /**
     * Returns the parameter that a component of a generated record stands for, and whose annotations apply to it. Copies
     * on the component would be unreliable: javac drops them if it has loaded the record of an earlier build.
     */
    public static Optional<VariableElement> parameterOf(Elements elements, TypeElement record, int component) {
        var name = record.getRecordComponents().get(component).getSimpleName();
        var arguments = actorOf(record).stream()
                .flatMap(actor -> in(elements, actor).stream()
                        .filter(each -> StableNames.ofOperation(actor, each).equals(StableNames.ofClass(record))))
                .limit(1)
                .<VariableElement>flatMap(each -> each.getParameters().stream())
                .filter(each -> classOf(each.asType()).noneMatch(Operations::isSuppliedByCasty))
                .toList();
        // A source may name a context that doesn't exist yet, and a class file may lack the names.
        return arguments.stream()
                .filter(each -> each.getSimpleName().contentEquals(name))
                .findFirst()
                .or(() -> arguments.stream().skip(component).findFirst());
    }

    private static boolean isSuppliedByCasty(TypeElement parameter) {
        return ClassName.get(parameter).equals(KnownTypes.REPLY_TO)
                || TypeHierarchy.of(parameter).contains(KnownTypes.ACTOR_CONTEXT);
    }

    private static Stream<TypeElement> classOf(TypeMirror type) {
        return type.getKind() == TypeKind.DECLARED
                ? Stream.of((TypeElement) ((DeclaredType) type).asElement())
                : Stream.empty();
    }
}
