package dev.casty.lint.source;

import com.sun.source.tree.ClassTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.TypeElement;

/** Finds actors and behaviors in the source. */
public final class ActorClasses {
    private static final String BEHAVIOR = "dev.casty.Behavior";

    private ActorClasses() {}

    /** Returns the actors and behaviors among a class and the classes nested in it. */
    public static List<TreePath> in(Trees trees, TreePath type) {
        return Syntax.descendants(type).stream()
                .filter(each -> isActor(trees, each))
                .toList();
    }

    /** Returns whether a tree declares an actor or a behavior. */
    public static boolean isActor(Trees trees, TreePath type) {
        return type.getLeaf() instanceof ClassTree
                && trees.getElement(type) instanceof TypeElement element
                && (Names.isAnnotated(element, "Actor") || Names.is(element.asType(), BEHAVIOR));
    }

    /** Returns the trees in an actor or behavior, without nested ones, which are checked separately. */
    public static List<TreePath> ownCode(Trees trees, TreePath actor) {
        return Syntax.descendants(actor, each -> !isActor(trees, each));
    }

    /** Returns whether a tree is, or is part of, a {@code @Durable} actor. */
    public static boolean isDurable(Trees trees, TreePath code) {
        return enclosingActor(trees, code)
                .filter(each -> Names.isAnnotated(each, "Durable"))
                .isPresent();
    }

    /** Returns the innermost class with {@code @Actor} that is, or contains, a tree. */
    public static Optional<TypeElement> enclosingActor(Trees trees, TreePath code) {
        return Syntax.ancestors(code)
                .filter(each -> isActor(trees, each))
                .map(each -> (TypeElement) trees.getElement(each))
                .filter(each -> Names.isAnnotated(each, "Actor"))
                .findFirst();
    }
}
