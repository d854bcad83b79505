package dev.casty.processor.read.element;

import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Finds an actor's behaviors: the concrete classes nested in it, at any depth, that implement {@code Behavior}. */
public final class NestedBehaviors {
    private NestedBehaviors() {}

    public static List<TypeElement> of(TypeElement actor) {
        var behaviors = new ArrayList<TypeElement>();
        add(actor, behaviors);
        return behaviors;
    }

    private static void add(TypeElement around, List<TypeElement> behaviors) {
        for (var nested : ElementFilter.typesIn(around.getEnclosedElements())) {
            if (isBehavior(nested)) {
                behaviors.add(nested);
            }
            add(nested, behaviors);
        }
    }

    /** Returns whether a class is a behavior. An abstract class only holds code that behaviors share. */
    public static boolean isBehavior(TypeElement type) {
        return !SealedTypes.isAbstract(type) && TypeHierarchy.of(type).contains(KnownTypes.BEHAVIOR);
    }
}
