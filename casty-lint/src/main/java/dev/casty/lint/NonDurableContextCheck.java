package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ActorContexts;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.ExpectedFailures;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.TypeElement;

/** Warns about context methods for stored state and reminders in an actor that is not {@code @Durable}. */
final class NonDurableContextCheck implements Check {
    private static final String CODE = "CASTY-0617";

    /** The methods, each with its alternative for a non-durable actor. */
    private static final Map<String, String> ALTERNATIVES = Map.of(
            "deleteState", "or call stop(), which discards the state of a non-durable actor",
            "erase", "or remove the call, because a non-durable actor has stored nothing",
            "hasReminder", "or use a timer from schedule(...), and keep its Cancellable in a field",
            "cancelReminder", "or use a timer from schedule(...), and cancel it through its Cancellable");

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        ActorClasses.enclosingActor(index.trees(), actor)
                .filter(each -> !Names.isAnnotated(each, "Durable"))
                .ifPresent(each -> check(index, actor, each, warnings));
    }

    private static void check(ClassIndex index, TreePath code, TypeElement actor, Warnings warnings) {
        var name = actor.getSimpleName();
        for (var call : ActorClasses.ownCode(index.trees(), code)) {
            var method = Syntax.methodName(call);
            var alternative = ALTERNATIVES.get(method);
            if (alternative != null
                    && index.isContextCall(call, method)
                    && !mayEndSingleton(method, actor)
                    && Syntax.receiver(call)
                            .filter(context -> ActorContexts.isAlwaysOwn(index, context, actor, code))
                            .isPresent()
                    && !ExpectedFailures.mayExpect(index.trees(), call, ExpectedFailures.ILLEGAL_STATE)) {
                warnings.print(
                        CODE,
                        call,
                        method + "(...) throws in " + name + ", which is not @Durable",
                        List.of("annotate " + name + " with @Durable,", alternative));
            }
        }
    }

    /**
     * {@code deleteState} also ends a non-durable cluster singleton. That scope is chosen where the actor is spawned,
     * so only a class that is addressed by key is known not to have it.
     */
    private static boolean mayEndSingleton(String method, TypeElement actor) {
        return method.equals("deleteState") && !Names.isAnnotated(actor, "Keyed");
    }
}
