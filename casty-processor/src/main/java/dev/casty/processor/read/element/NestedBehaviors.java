package dev.casty.processor.read.element;

import java.util.List;
import javax.lang.model.element.TypeElement;

/** Finds an actor's behaviors: the concrete classes nested in it, at any depth, that implement {@code Behavior}. */
public final class NestedBehaviors {
    private NestedBehaviors() {}

    public static List<TypeElement> of(TypeElement actor) {
        return Declarations.classesIn(actor).filter(NestedBehaviors::isBehavior).toList();
    }

    /** Returns whether a class is a behavior. An abstract class only holds code that behaviors share. */
    public static boolean isBehavior(TypeElement type) {
        return !SealedTypes.isAbstract(type) && TypeHierarchy.of(type).contains(KnownTypes.BEHAVIOR);
    }
}
