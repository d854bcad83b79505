package dev.casty.lint;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.IfTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.ClassIndex.Reached;
import dev.casty.lint.source.Handler;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.RefCall;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.stream.Stream;

/** Warns about a blocking ask that releases a durable handler's earlier messages before the handler's change is committed. */
final class EarlyReleaseCheck implements Check {
    private static final String CODE = "CASTY-0610";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        if (ActorClasses.isDurable(index.trees(), actor)) {
            Handler.in(index, actor).forEach(each -> checkHandler(index, each.method(), warnings));
        }
    }

    private static void checkHandler(ClassIndex index, TreePath handler, Warnings warnings) {
        var code = index.reachable(handler, each -> !Callbacks.isDeferred(index, each));
        for (int at = 0; at < code.size(); at++) {
            var ask = code.get(at);
            var call = BlockingAsks.of(index, ask.tree());
            if (call.isPresent()
                    && code.subList(0, at).stream()
                            .anyMatch(each -> isSend(index, each.tree()) && precedes(each, ask))) {
                print(index, call.get(), ask.site(), warnings);
                return;
            }
        }
    }

    private static void print(ClassIndex index, RefCall ask, TreePath site, Warnings warnings) {
        var subject = ask.operation().map(each -> "call of " + each.label()).orElse("ask");
        var arguments = ask.operation()
                .map(each -> ask.refText(index) + ", " + each.creation())
                .orElse("...");
        warnings.print(
                CODE,
                site,
                "this blocking " + subject + " releases the messages that the handler has sent, before its change is"
                        + " committed",
                List.of("send them after the ask or with ctx.deliverTo(...), or replace the ask with ctx.call("
                        + arguments + ")"));
    }

    /** If {@code send()} was applied elsewhere, its ref is unknown and may be from {@code deliverTo}. */
    private static boolean isSend(ClassIndex index, TreePath call) {
        return RefCall.of(index, call)
                .filter(each -> each.form() == RefCall.Form.SEND)
                .filter(each -> index.hasType(each.ref(), Names.REF) && !mayDeliver(index, each.ref()))
                .isPresent();
    }

    private static boolean mayDeliver(ClassIndex index, TreePath ref) {
        return Stream.concat(
                        Stream.of(index.resolve(ref)),
                        index.element(ref).stream().flatMap(each -> index.values(each).stream()))
                .anyMatch(each -> Names.isDeliverTo(index.trees().getElement(each)));
    }

    /** Only a send whose block also contains the ask counts, because any other may be on a different path. */
    private static boolean precedes(Reached send, Reached ask) {
        if (isArgument(ask, send)) {
            return false;
        }
        var block = Syntax.ancestors(send.site())
                .map(TreePath::getLeaf)
                .filter(each -> each instanceof BlockTree || each instanceof CaseTree || each instanceof IfTree)
                .findFirst();
        return Syntax.ancestors(ask.site())
                .anyMatch(each -> block.filter(found -> found == each.getLeaf() && !(found instanceof IfTree))
                        .isPresent());
    }

    /** An argument follows its call in the source, but is evaluated first. */
    private static boolean isArgument(Reached ask, Reached send) {
        return send.site().getLeaf() == ask.site().getLeaf()
                ? Syntax.contains(send.tree(), ask.tree())
                : Syntax.contains(send.site(), ask.site());
    }
}
