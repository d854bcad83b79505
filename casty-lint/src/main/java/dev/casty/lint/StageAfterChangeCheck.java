package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Handler;
import dev.casty.lint.source.Mutations;
import dev.casty.lint.source.Names;
import java.util.List;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;

/** Warns about a durable handler that changes a field and returns a stage, whose failure may or may not roll that back. */
final class StageAfterChangeCheck implements Check {
    private static final String CODE = "CASTY-0614";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        if (ActorClasses.isDurable(index.trees(), actor)) {
            var fields = new ActorFields(index, actor);
            Handler.in(index, actor).stream()
                    .filter(each -> returnsStage(index, each))
                    .forEach(each -> checkHandler(index, fields, each, warnings));
        }
    }

    private static boolean returnsStage(ClassIndex index, Handler handler) {
        return index.trees().getElement(handler.method()) instanceof ExecutableElement method
                && Names.is(method.getReturnType(), "java.util.concurrent.CompletionStage");
    }

    private static void checkHandler(ClassIndex index, ActorFields fields, Handler handler, Warnings warnings) {
        index.reachable(handler.method(), each -> !Callbacks.isDeferred(index, each)).stream()
                .filter(each -> fields.field(each.tree())
                        .filter(field -> !field.getModifiers().contains(Modifier.TRANSIENT))
                        .isPresent())
                .filter(each -> Mutations.isAssigned(each.tree()) || Mutations.isModified(index, each.tree()))
                .findFirst()
                .ifPresent(each -> warnings.print(
                        CODE,
                        each.site(),
                        "whether this change survives a failure of the returned stage depends on when that fails",
                        List.of("use ctx.call(...) or a saga, which get the outcome in a handler")));
    }
}
