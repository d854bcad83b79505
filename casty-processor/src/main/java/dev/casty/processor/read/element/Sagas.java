package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.SagaModel;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/** Relates a {@code @Saga} class to the actor class that is generated for it. */
public final class Sagas {
    public static final ClassName SAGA = KnownTypes.annotation("Saga");

    private Sagas() {}

    public static boolean isSaga(Element type) {
        return Annotations.has(type, SAGA);
    }

    public static ClassName actorName(TypeElement saga) {
        var name = ClassName.get(saga);
        return ClassName.get(name.packageName(), String.join("_", name.simpleNames()) + "Saga");
    }

    /** Returns the saga that an actor was generated for. */
    public static Optional<TypeElement> behind(TypeElement actor) {
        return actor.getSuperclass() instanceof DeclaredType parent
                        && parent.asElement() instanceof TypeElement type
                        && isSaga(type)
                        && actorName(type).equals(ClassName.get(actor))
                ? Optional.of(type)
                : Optional.empty();
    }

    /** Returns the stable name of an actor, or of the one that is generated for a saga. */
    public static String stableName(TypeElement type) {
        return StableNames.of(type, binaryName(type));
    }

    /**
     * Returns the name under which a class stores one of its fields. The generated fields of a saga keep their names, so
     * a field of the user that is named like one of them gets the prefix {@code own}.
     */
    public static String storedName(TypeElement holder, Element field) {
        var name = field.getSimpleName().toString();
        boolean isTaken = (name.equals(SagaModel.PROGRESS) || name.equals(SagaModel.WAITERS))
                && field.getKind() == ElementKind.FIELD
                && behind(holder)
                        .filter(saga -> TypeHierarchy.of(saga).classes().contains(field.getEnclosingElement()))
                        .isPresent();
        return StableNames.of(field, isTaken ? "own" + SagaModel.identifier(name) : name);
    }

    /** Returns the binary name of a class, or of its generated actor if it is a saga. */
    public static String binaryName(TypeElement type) {
        return (isSaga(type) ? actorName(type) : ClassName.get(type)).reflectionName();
    }
}
