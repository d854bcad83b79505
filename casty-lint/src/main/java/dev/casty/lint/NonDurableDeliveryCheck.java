package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ActorContexts;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Syntax;
import java.util.List;

/**
 * Warns about {@code deliverTo} on the context of an actor that is not {@code @Durable}, where it always throws. A
 * helper method that takes a plain {@code ActorContext} is not reported, because a durable actor may be its caller.
 */
final class NonDurableDeliveryCheck implements Check {
    private static final String CODE = "CASTY-0607";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        var actorClass =
                ActorClasses.enclosingActor(index.trees(), actor).filter(each -> !Names.isAnnotated(each, "Durable"));
        if (actorClass.isEmpty()) {
            return;
        }
        var name = actorClass.get().getSimpleName();
        for (var call : ActorClasses.ownCode(index.trees(), actor)) {
            if (Syntax.receiver(call)
                    .filter(_ -> Names.isDeliverTo(index.trees().getElement(call)))
                    .filter(context -> ActorContexts.isOwn(index, context, actorClass.get(), actor))
                    .isPresent()) {
                warnings.print(
                        CODE,
                        call,
                        "deliverTo(...) always throws in " + name + ", which is not @Durable",
                        List.of(
                                "annotate " + name + " with @Durable so that pending deliveries are persisted,",
                                "or send without deliverTo if the message may be lost"));
            }
        }
    }
}
