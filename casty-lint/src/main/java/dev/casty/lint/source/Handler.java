package dev.casty.lint.source;

import com.sun.source.tree.MethodTree;
import com.sun.source.util.TreePath;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.type.TypeMirror;

/**
 * The syntax trees of a handler, which is a method with {@code @On}.
 *
 * @param parameter the message parameter
 * @param message the type of that parameter
 */
public record Handler(TreePath method, TreePath parameter, TypeMirror message) {
    private static final List<String> CALLED_BY_RUNTIME =
            List.of("On", "OnResult", "OnStart", "OnStop", "PreRestart", "PostRestart", "OnChildFailure");

    /** Returns the handlers that an actor or behavior declares. */
    public static List<Handler> in(ClassIndex index, TreePath actor) {
        return ActorClasses.ownCode(index.trees(), actor).stream()
                .flatMap(each -> of(index, each).stream())
                .toList();
    }

    /** Returns the handler that a tree declares, if any. */
    public static Optional<Handler> of(ClassIndex index, TreePath method) {
        if (!(method.getLeaf() instanceof MethodTree tree && index.isMethodWith(method, "On"))) {
            return Optional.empty();
        }
        return tree.getParameters().stream()
                .map(each -> new TreePath(method, each))
                .flatMap(each -> index.element(each).map(found -> new Handler(method, each, found.asType())).stream())
                .filter(each -> !Names.is(each.message(), Names.CONTEXT) && !Names.is(each.message(), Names.REPLY_TO))
                .findFirst();
    }

    /** Returns whether a method is a message handler, a result handler or a lifecycle hook. */
    public static boolean isCalledByRuntime(Element method) {
        return Names.hasAny(method, CALLED_BY_RUNTIME);
    }

    public MethodTree tree() {
        return (MethodTree) method.getLeaf();
    }
}
