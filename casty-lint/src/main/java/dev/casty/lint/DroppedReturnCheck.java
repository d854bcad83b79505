package dev.casty.lint;

import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Handler;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;

/**
 * Warns about a handler that calls {@code ctx.reply} and then returns another value, which no caller ever receives. A
 * handler that replies early still has to return something, so a placeholder is not reported.
 */
final class DroppedReturnCheck implements Check {
    private static final String CODE = "CASTY-0616";

    /** The literals that stand for "no value", as javac prints them. */
    private static final String NEUTRAL = "null|false|\"\"|(0|-1)(\\.0)?[LF]?";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        for (var reply : ContextReply.in(index, actor)) {
            if (!returnsStage(index, reply.handler())) {
                droppedValue(index, reply)
                        .ifPresent(value -> warnings.print(
                                CODE,
                                value,
                                "the value that " + reply.handler().label()
                                        + " returns here is dropped, because reply(...) has already answered the"
                                        + " message",
                                List.of(
                                        "return the reply, and remove the call of reply(...),",
                                        "or make the handler void and take a ReplyTo to reply before it ends")));
            }
        }
    }

    /** A returned stage matters even after a reply, because a delivery is complete only when the stage is. */
    private static boolean returnsStage(ClassIndex index, Handler handler) {
        return index.trees().getElement(handler.method()) instanceof ExecutableElement method
                && Names.is(method.getReturnType(), "java.util.concurrent.CompletionStage");
    }

    /** Only a return in the same block counts, because any other may be reached without the reply. */
    private static Optional<TreePath> droppedValue(ClassIndex index, ContextReply reply) {
        var statement = reply.call().getParentPath();
        var block = statement.getParentPath();
        var statements = Syntax.statementsOf(block.getLeaf());
        int position = statements.indexOf(statement.getLeaf());
        if (position < 0 || !(statements.getLast() instanceof ReturnTree exit) || exit.getExpression() == null) {
            return Optional.empty();
        }
        boolean isEarlyReply = position < statements.size() - 2;
        var value = Syntax.child(new TreePath(block, exit), exit.getExpression());
        return isPlaceholder(index, value, isEarlyReply) || repeats(value, reply)
                ? Optional.empty()
                : Optional.of(value);
    }

    /** Constants, and factories such as {@code Optional.empty()}, compute nothing that could be lost. */
    private static boolean isPlaceholder(ClassIndex index, TreePath value, boolean isEarlyReply) {
        if (value.getLeaf() instanceof LiteralTree literal) {
            return isEarlyReply || literal.toString().matches(NEUTRAL);
        }
        return Syntax.arguments(value).isEmpty()
                && index.element(value)
                        .filter(each -> each.getModifiers().contains(Modifier.STATIC)
                                || each.getKind() == ElementKind.CONSTRUCTOR)
                        .isPresent();
    }

    private static boolean repeats(TreePath value, ContextReply reply) {
        var argument = Syntax.arguments(reply.call()).getFirst();
        return value.getLeaf().toString().equals(argument.getLeaf().toString());
    }
}
