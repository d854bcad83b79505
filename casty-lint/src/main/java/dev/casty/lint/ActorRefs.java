package dev.casty.lint;

import com.sun.source.tree.ClassTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/** Knows how the refs of actors are called. */
final class ActorRefs {
    private static final String ACTOR = "dev.casty.annotation.Actor";
    private static final String PREFIX = "dev.casty.annotation.Prefix";

    private ActorRefs() {}

    /** The name of the ref of an actor, or of the actor around a behaviour. */
    static String of(Trees trees, TreePath type) {
        for (var each = type; each != null; each = each.getParentPath()) {
            if (each.getLeaf() instanceof ClassTree
                    && trees.getElement(each) instanceof TypeElement element
                    && Names.isAnnotated(element, ACTOR)) {
                return prefix(element) + "Ref";
            }
        }
        return "";
    }

    /** The qualified name of an actor's generated context. */
    static String contextOf(TypeElement actor) {
        return prefix(actor) + "Context";
    }

    private static String prefix(TypeElement actor) {
        var prefix = actor.getAnnotationMirrors().stream()
                .filter(each -> Names.isNamed(each.getAnnotationType().asElement(), PREFIX))
                .flatMap(each -> each.getElementValues().values().stream())
                .map(each -> String.valueOf(each.getValue()))
                .findFirst()
                .orElseGet(() -> nested(actor));
        Element around = actor;
        while (around.getEnclosingElement() instanceof TypeElement outer) {
            around = outer;
        }
        var packageName = String.valueOf(around.getEnclosingElement());
        return (packageName.contains("unnamed") ? "" : packageName + ".") + prefix;
    }

    private static String nested(TypeElement type) {
        return (type.getEnclosingElement() instanceof TypeElement around ? nested(around) + "_" : "")
                + type.getSimpleName();
    }
}
