package dev.casty.processor.read.saga;

import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.SagaModel.ReservedMethod;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.type.TypeReader;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.PrimitiveType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Finds the methods of a saga that collide with those of {@code SagaActor}. The generated subclass implements that
 * interface, so unlike its other members, those methods can't take another name.
 */
public record ReservedMethods(Compilation compilation, TypeReader types, TypeElement saga) {
    private static final String RESULT = "sagaResult";

    public List<ReservedMethod> read() {
        var reserved = compilation.find("dev.casty.spi.SagaActor").stream()
                .flatMap(each -> ElementFilter.methodsIn(each.getEnclosedElements()).stream())
                .toList();
        return Members.of(compilation.elements(), saga, TypeHierarchy.of(saga)).stream()
                .map(Members.Member::method)
                .filter(this::isInherited)
                .flatMap(own -> reserved.stream()
                        .filter(each -> collides(own, each))
                        .map(each -> new ReservedMethod(signature(own), isOverridable(own, each), types.origin(own))))
                .toList();
    }

    private boolean isInherited(ExecutableElement method) {
        return compilation.isMemberVisible(method, saga)
                && !(method.getModifiers().contains(Modifier.STATIC)
                        && method.getEnclosingElement() instanceof TypeElement owner
                        && owner.getKind().isInterface());
    }

    /** The generated {@code sagaResult} calls an {@code @End} method of that name with {@code super}. */
    private boolean collides(ExecutableElement own, ExecutableElement reserved) {
        return own.getSimpleName().contentEquals(reserved.getSimpleName())
                && parameterTypes(own).equals(parameterTypes(reserved))
                && !(own.getSimpleName().contentEquals(RESULT)
                        && isEnd(own)
                        && !own.getModifiers().contains(Modifier.FINAL));
    }

    private List<String> parameterTypes(ExecutableElement method) {
        return method.getParameters().stream()
                .map(each -> compilation
                        .classOf(each.asType())
                        .map(Compilation::qualifiedName)
                        .orElse(""))
                .toList();
    }

    private String signature(ExecutableElement method) {
        return parameterTypes(method).stream()
                .map(each -> each.substring(each.lastIndexOf('.') + 1))
                .collect(Collectors.joining(", ", method.getSimpleName() + "(", ")"));
    }

    private boolean isOverridable(ExecutableElement own, ExecutableElement reserved) {
        if (own.getModifiers().contains(Modifier.STATIC) || own.getModifiers().contains(Modifier.FINAL)) {
            return false;
        }
        var returned = own.getSimpleName().contentEquals(RESULT) ? resultType() : reserved.getReturnType();
        return isSubstitute(returned, own.getReturnType())
                && reserved.getThrownTypes().stream()
                        .allMatch(thrown -> own.getThrownTypes().stream().anyMatch(each -> isSubstitute(thrown, each)));
    }

    private boolean isSubstitute(TypeMirror type, TypeMirror original) {
        var util = compilation.types();
        boolean isValueOrVoid = Stream.of(type, original)
                .anyMatch(each -> each.getKind().isPrimitive() || each.getKind() == TypeKind.VOID);
        return isValueOrVoid
                ? type.getKind() == original.getKind()
                : util.isSubtype(util.erasure(type), util.erasure(original));
    }

    private TypeMirror resultType() {
        return ElementFilter.methodsIn(saga.getEnclosedElements()).stream()
                .filter(ReservedMethods::isEnd)
                .map(ExecutableElement::getReturnType)
                .map(each -> each.getKind().isPrimitive()
                        ? compilation.types().boxedClass((PrimitiveType) each).asType()
                        : each)
                .findFirst()
                .or(() -> compilation.find(SagaModel.STATUS.canonicalName()).map(TypeElement::asType))
                .orElseThrow();
    }

    private static boolean isEnd(ExecutableElement method) {
        return Annotations.has(method, KnownTypes.annotation("End"));
    }
}
