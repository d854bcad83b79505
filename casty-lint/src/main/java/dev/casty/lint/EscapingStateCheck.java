package dev.casty.lint;

import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Handler;
import dev.casty.lint.source.Mutations;
import dev.casty.lint.source.Operation;
import dev.casty.lint.source.RefCall;
import dev.casty.lint.source.SharedValues;
import dev.casty.lint.source.Syntax;
import java.util.List;
import javax.lang.model.element.Element;

/** Warns about a reply, message or argument that contains a collection which the actor continues to modify. */
final class EscapingStateCheck implements Check {
    private static final String CODE = "CASTY-0608";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        var fields = new ActorFields(index, actor);
        for (var code : ActorClasses.ownCode(index.trees(), actor)) {
            sent(index, code).stream()
                    .flatMap(each -> SharedValues.in(index, each))
                    .flatMap(each -> fields.field(each).stream())
                    .filter(field -> fields.isModifiedInPlace(field) && !isReplaced(index, field, code))
                    .findFirst()
                    .ifPresent(field -> print(index, code, field, warnings));
        }
    }

    private static void print(ClassIndex index, TreePath code, Element field, Warnings warnings) {
        var operation = RefCall.of(index, code).flatMap(RefCall::operation);
        warnings.print(
                CODE,
                code,
                field.getSimpleName() + " is shared with "
                        + operation.map(Operation::label).orElse("the receiver")
                        + ", but the actor continues to modify it",
                List.of((operation.isPresent() ? "pass" : "send") + " a copy, such as " + SharedValues.copyOf(field)));
    }

    /** Returns the message or the arguments of a send, or the reply of a handler's {@code return} statement. */
    private static List<TreePath> sent(ClassIndex index, TreePath code) {
        if (code.getLeaf() instanceof ReturnTree result && result.getExpression() != null) {
            return Syntax.ancestors(code)
                    .filter(each ->
                            each.getLeaf() instanceof MethodTree || each.getLeaf() instanceof LambdaExpressionTree)
                    .findFirst()
                    .flatMap(each -> Handler.of(index, each))
                    .map(_ -> List.of(Syntax.child(code, result.getExpression())))
                    .orElse(List.of());
        }
        // The actor can't modify the collection while it waits for a blocking ask.
        return RefCall.of(index, code)
                .map(call -> call.form() == RefCall.Form.ASK ? List.<TreePath>of() : call.payload())
                .orElseGet(() -> isReplyOrRecipientSend(index, code) ? Syntax.arguments(code) : List.of());
    }

    private static boolean isReplyOrRecipientSend(ClassIndex index, TreePath call) {
        return index.isContextCall(call, "reply")
                || (Syntax.methodName(call).equals("send") && index.isMemberOf(call, "dev.casty.Recipient"));
    }

    /** If the sending method also reassigns the field, the receiver becomes the only owner of the old collection. */
    private static boolean isReplaced(ClassIndex index, Element field, TreePath send) {
        return Syntax.enclosingMethod(send).stream()
                .flatMap(method -> index.reachable(method, _ -> true).stream())
                .anyMatch(each -> Mutations.isAssigned(each.tree())
                        && field.equals(index.trees().getElement(each.tree())));
    }
}
