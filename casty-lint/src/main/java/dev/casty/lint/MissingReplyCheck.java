package dev.casty.lint;

import com.sun.source.tree.ReturnTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Handler;
import dev.casty.lint.source.Names;
import java.util.List;
import javax.lang.model.element.Element;

/** Warns about a handler that can return without using its {@code ReplyTo}, which leaves the caller to time out. */
final class MissingReplyCheck implements Check {
    private static final String CODE = "CASTY-0604";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        for (var handler : Handler.in(index, actor)) {
            for (var each : handler.tree().getParameters()) {
                var parameter = new TreePath(handler.method(), each);
                var replyTo = index.trees().getElement(parameter);
                if (replyTo != null && handler.tree().getBody() != null && Names.is(replyTo.asType(), Names.REPLY_TO)) {
                    check(index, handler, parameter, replyTo, warnings);
                }
            }
        }
    }

    private static void check(
            ClassIndex index, Handler handler, TreePath parameter, Element replyTo, Warnings warnings) {
        var body = new TreePath(handler.method(), handler.tree().getBody());
        var name = replyTo.getSimpleName();
        new ReplyPaths(index, new ReplyUses(index, replyTo, body))
                .exitWithoutReply(body)
                .ifPresent(exit -> warnings.print(
                        CODE,
                        exit.getLeaf() instanceof ReturnTree ? exit : parameter,
                        handler.label() + " can return without replying: " + name + " is not used on every path",
                        List.of(
                                "call " + name + ".send(...) or " + name + ".fail(...) on every path,",
                                "or store " + name + " to reply later")));
    }
}
