package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.Set;

/** Warns about {@code ask} and {@code askAsync} on a ref from {@code deliverTo}, where they always throw. */
final class DeliveryAskCheck implements Check {
    private static final String CODE = "CASTY-0606";
    private static final Set<String> ASKS = Set.of("ask", "askAsync");

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        for (var call : ActorClasses.ownCode(index.trees(), actor)) {
            var method = Syntax.methodName(call);
            if (ASKS.contains(method)
                    && Syntax.receiver(call).filter(index::isDeliveryRef).isPresent()) {
                warnings.print(
                        CODE,
                        call,
                        method + "(...) always throws on a ref from deliverTo, which only supports send",
                        List.of(
                                "use send(...) and handle the reply as a message,",
                                "or call " + method + "(...) without deliverTo if the request may be lost"));
            }
        }
    }
}
