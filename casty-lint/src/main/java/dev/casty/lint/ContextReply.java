package dev.casty.lint;

import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Handler;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.stream.Stream;

/**
 * A call of {@code ctx.reply} that is known to answer a message of a certain handler.
 *
 * @param argument the reply, including any cast, because a cast can change a primitive's wrapper class
 */
record ContextReply(Handler handler, TreePath call, TreePath argument) {
    /**
     * Returns the calls in the handlers of an actor or behavior. Lambdas, and handlers that are also called as plain
     * methods, are left out, because they may run while another message is being handled.
     */
    static List<ContextReply> in(ClassIndex index, TreePath actor) {
        return Handler.in(index, actor).stream()
                .filter(handler -> index.element(handler.method())
                        .filter(method -> index.uses(method).isEmpty())
                        .isPresent())
                .flatMap(handler -> in(index, handler))
                .toList();
    }

    private static Stream<ContextReply> in(ClassIndex index, Handler handler) {
        return Syntax.descendants(handler.method(), each -> !Syntax.isLambdaOrClass(each)).stream()
                .filter(each -> index.isContextCall(each, "reply"))
                .flatMap(each -> each.getLeaf() instanceof MethodInvocationTree call
                                && call.getArguments().size() == 1
                        ? Stream.of(new ContextReply(
                                handler,
                                each,
                                new TreePath(each, call.getArguments().getFirst())))
                        : Stream.empty());
    }
}
