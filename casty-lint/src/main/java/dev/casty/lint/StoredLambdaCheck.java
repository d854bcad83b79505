package dev.casty.lint;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.CustomCodecs;
import dev.casty.lint.source.Names;
import java.util.List;
import javax.lang.model.util.Elements;

/**
 * Warns about a lambda or method reference that a durable actor stores as a {@code Recipient}. It has no address, so
 * the recovered recipient turns every message into a dead letter. A lambda in a plain message is not reported, because
 * the receiver may only call it.
 */
record StoredLambdaCheck(Elements elements) implements Check {
    private static final String CODE = "CASTY-0620";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        var actorClass = ActorClasses.enclosingActor(index.trees(), actor)
                .filter(each -> Names.isAnnotated(each, "Durable") && !CustomCodecs.mayApplyTo(each));
        if (actorClass.isEmpty()) {
            return;
        }
        var stores = new ValueStores(elements, index, new PersistedFields(elements, index, actorClass.get()));
        for (var code : ActorClasses.ownCode(index.trees(), actor)) {
            if (isRecipientLambda(index, code)) {
                stores.storeOf(code)
                        .ifPresent(store -> warnings.print(
                                CODE,
                                code,
                                "this Recipient is stored in " + store
                                        + ", but has no address: once it is read back, its messages reach no one",
                                List.of(
                                        "use an actor as the recipient, such as ctx.self().as(...),",
                                        "or keep the callback in a transient field, and set it again in @OnStart")));
            }
        }
    }

    /** A lambda with an empty body discards its messages anyway. */
    private static boolean isRecipientLambda(ClassIndex index, TreePath code) {
        boolean isFunction = code.getLeaf() instanceof MemberReferenceTree
                || (code.getLeaf() instanceof LambdaExpressionTree lambda
                        && !(lambda.getBody() instanceof BlockTree body
                                && body.getStatements().isEmpty()));
        return isFunction && index.hasType(code, "dev.casty.Recipient");
    }
}
