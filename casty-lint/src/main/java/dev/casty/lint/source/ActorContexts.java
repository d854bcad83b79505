package dev.casty.lint.source;

import com.sun.source.util.TreePath;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;

/** Determines whether an expression is the context of the actor in whose code it appears. */
public final class ActorContexts {
    private ActorContexts() {}

    /**
     * Returns whether a context has the actor's generated type, or is a parameter that the runtime passes. An abstract
     * behavior is excluded, because it may be the base class of another actor's behavior.
     *
     * @param code the actor or behavior that contains the expression
     */
    public static boolean isOwn(ClassIndex index, TreePath context, TypeElement actor, TreePath code) {
        if (index.hasType(context, ActorRefs.contextOf(actor))) {
            return true;
        }
        return index.trees().getElement(context) instanceof VariableElement variable
                && variable.getEnclosingElement() instanceof ExecutableElement method
                && method.getParameters().contains(variable)
                && Handler.isCalledByRuntime(method)
                && index.element(code)
                        .filter(owner -> owner.equals(method.getEnclosingElement())
                                && !owner.getModifiers().contains(Modifier.ABSTRACT))
                        .isPresent();
    }

    /** Like {@link #isOwn}, but false if another actor can inherit the code and pass its own context. */
    public static boolean isAlwaysOwn(ClassIndex index, TreePath context, TypeElement actor, TreePath code) {
        return index.hasType(context, ActorRefs.contextOf(actor))
                || (isOwn(index, context, actor, code)
                        && isFinal(actor)
                        && index.element(code).filter(ActorContexts::isFinal).isPresent());
    }

    private static boolean isFinal(Element type) {
        return type.getModifiers().contains(Modifier.FINAL);
    }
}
