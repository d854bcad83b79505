package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Operation;
import dev.casty.lint.source.RefCall;
import dev.casty.lint.source.Syntax;
import java.util.List;

/**
 * Warns about an ask on a ref from {@code deliverTo}, where it always throws. Asks to an actor with operations are
 * checked in every class, including sagas, and other asks only in actors and behaviors.
 */
final class DeliveryAskCheck implements CallCheck {
    private static final String CODE = "CASTY-0606";
    private static final String PROBLEM = " always throws on a ref from deliverTo, which only supports send";

    @Override
    public void check(ClassIndex index, TreePath call, Warnings warnings) {
        RefCall.of(index, call)
                .filter(ask -> ask.form() != RefCall.Form.SEND && index.isDeliveryRef(ask.ref()))
                .filter(ask -> ask.refWithOperations(index).isPresent()
                        || Syntax.ancestors(call).anyMatch(each -> ActorClasses.isActor(index.trees(), each)))
                .ifPresent(ask -> ask.operation()
                        .ifPresentOrElse(
                                operation -> print(call, ask.refText(index), operation, warnings),
                                () -> print(call, warnings)));
    }

    private static void print(TreePath call, Warnings warnings) {
        var method = Syntax.methodName(call);
        warnings.print(
                CODE,
                call,
                method + "(...)" + PROBLEM,
                List.of(
                        "use send(...) and handle the reply as a message,",
                        "or call " + method + "(...) without deliverTo if the request may be lost"));
    }

    private static void print(TreePath call, String ref, Operation operation, Warnings warnings) {
        warnings.print(
                CODE,
                call,
                "this call of " + operation.label() + " is an ask, and therefore" + PROBLEM,
                List.of(
                        "use " + ref + ".send()." + operation.call() + ",",
                        "or ctx.call(ref, " + operation.creation() + ") to get the result in a handler"));
    }
}
