package dev.casty.processor.read.recovery;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** Answers questions about an actor's fields from their declarations, where the code that uses them is out of sight. */
record FieldTypes(Compilation compilation, TypeElement actor) {
    private static final int MAX_DEPTH = 3;

    /** Returns whether the source of the class that declares a field can be read. Kotlin's stubs have no code. */
    boolean hasSource(Field field) {
        return element(field)
                .map(each -> (TypeElement) each.getEnclosingElement())
                .filter(compilation::hasJavaSource)
                .isPresent();
    }

    /**
     * Returns whether the object in {@code holder} has a field or an element that can refer to the value of {@code
     * field}.
     */
    boolean canHold(Field holder, Field field) {
        return type(holder)
                .flatMap(outer -> type(field).map(value -> canHold(outer, value, MAX_DEPTH)))
                .orElse(false);
    }

    /**
     * Returns false if the object in a field has nothing but primitives and values inside, whatever it was given.
     *
     * @param instantiated the simple names of the classes that the code is known to put there
     */
    boolean mayKeepObjects(Field holder, List<String> instantiated) {
        return type(holder)
                .flatMap(compilation::classOf)
                .filter(type -> type.getModifiers().contains(Modifier.FINAL)
                        || (!instantiated.isEmpty()
                                && instantiated.stream().allMatch(type.getSimpleName()::contentEquals)))
                .filter(type -> !Compilation.qualifiedName(type).startsWith("java."))
                .map(type -> fields(type).anyMatch(each -> !isValue(each.asType())))
                .orElse(true);
    }

    /** Returns whether a field is a function that takes the elements of another, as {@code items::add} does. */
    boolean isFunctionOfElements(Field function, Field collection) {
        return function.type() instanceof ParameterizedTypeName type
                && type.rawType().packageName().equals("java.util.function")
                && collection.type() instanceof ParameterizedTypeName elements
                && type.typeArguments()
                        .getFirst()
                        .equals(elements.typeArguments().getFirst());
    }

    private boolean isValue(TypeMirror type) {
        return type.getKind().isPrimitive()
                || compilation.isClass(
                        type, each -> each.getKind() == ElementKind.ENUM || JdkTypes.isValue(ClassName.get(each)));
    }

    private boolean canHold(TypeMirror holder, TypeMirror value, int depth) {
        if (depth == 0 || holder.getKind() != TypeKind.DECLARED) {
            return false;
        }
        var declared = (DeclaredType) holder;
        var parts =
                Compilation.qualifiedName((TypeElement) declared.asElement()).startsWith("java.")
                        ? declared.getTypeArguments().stream()
                        : fields((TypeElement) declared.asElement())
                                .map(each -> compilation.types().asMemberOf(declared, each));
        return parts.anyMatch(each -> accepts(each, value) || canHold(each, value, depth - 1));
    }

    /** A slot of type {@code Object} doesn't count, because nearly every library class has one. */
    private boolean accepts(TypeMirror slot, TypeMirror value) {
        return (slot.getKind() == TypeKind.ARRAY || slot.getKind() == TypeKind.DECLARED)
                && !compilation.isClass(slot, each -> ClassName.get(each).equals(ClassName.OBJECT))
                && compilation.types().isAssignable(value, slot);
    }

    private Optional<TypeMirror> type(Field field) {
        return element(field).map(each -> compilation.types().asMemberOf((DeclaredType) actor.asType(), each));
    }

    private Optional<VariableElement> element(Field field) {
        return fields(actor)
                .filter(each -> each.getSimpleName().contentEquals(field.name()))
                .findFirst();
    }

    private static Stream<VariableElement> fields(TypeElement type) {
        return TypeHierarchy.of(type).instanceFields();
    }
}
