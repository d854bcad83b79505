package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.ClassIndex.Reached;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Syntax;
import java.util.List;

/**
 * Finds the blocking asks in an actor's source code, for deadlock detection: {@code ask}, and {@code askAsync} followed
 * by {@code join} or {@code get}.
 */
final class BlockingAsks {
    private BlockingAsks() {}

    /** Returns the asks that block a method or lambda, directly or through methods of the same class. */
    static List<Reached> in(ClassIndex index, TreePath code) {
        return index.reachable(code, each -> !Callbacks.isDeferred(index, each)).stream()
                .filter(each -> isBlocking(index, each.tree()))
                .toList();
    }

    static boolean isBlocking(ClassIndex index, TreePath call) {
        var method = Syntax.methodName(call);
        return (method.equals("ask") || (method.equals("askAsync") && Callbacks.isAwaited(index, call)))
                && !Syntax.arguments(call).isEmpty()
                && Syntax.receiver(call)
                        .filter(ref -> index.hasType(ref, Names.REF))
                        .isPresent();
    }
}
