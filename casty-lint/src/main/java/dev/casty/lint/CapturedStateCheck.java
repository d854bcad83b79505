package dev.casty.lint;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Mutations;
import dev.casty.lint.source.RefCall;
import dev.casty.lint.source.Syntax;
import java.util.List;
import javax.lang.model.element.ElementKind;

/** Warns about a {@code pipeToSelf} callback that modifies a part of a durable actor's state through a captured variable. */
final class CapturedStateCheck implements Check {
    private static final String CODE = "CASTY-0612";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        if (!ActorClasses.isDurable(index.trees(), actor)) {
            return;
        }
        var fields = new ActorFields(index, actor);
        ActorClasses.ownCode(index.trees(), actor).stream()
                .filter(each -> Syntax.methodName(each).equals("pipeToSelf"))
                .flatMap(call -> Syntax.arguments(call).stream().skip(1))
                .forEach(callback -> checkCallback(index, fields, callback, warnings));
    }

    private static void checkCallback(ClassIndex index, ActorFields fields, TreePath callback, Warnings warnings) {
        for (var use : Syntax.descendants(callback)) {
            if (use.getLeaf() instanceof IdentifierTree name
                    && Mutations.isModified(index, use)
                    && isCapturedState(index, fields, use, callback)) {
                warnings.print(
                        CODE,
                        use,
                        name.getName() + " may no longer be part of the state when this callback runs",
                        List.of("read it from the field again, in the callback"));
            }
        }
    }

    private static boolean isCapturedState(ClassIndex index, ActorFields fields, TreePath use, TreePath callback) {
        return index.element(use).filter(each -> each.getKind() == ElementKind.LOCAL_VARIABLE).stream()
                .flatMap(each -> index.values(each).stream())
                .filter(value -> Syntax.ancestors(value).noneMatch(each -> each.getLeaf() == callback.getLeaf()))
                .anyMatch(value -> isPartOfField(index, fields, value));
    }

    /** Whether an expression is a field, or a chain of calls on one. The reply of an operation is not state. */
    private static boolean isPartOfField(ClassIndex index, ActorFields fields, TreePath value) {
        return fields.field(value).isPresent()
                || Syntax.receiver(value)
                        .filter(_ -> !RefCall.isOperation(index, value))
                        .filter(each -> isPartOfField(index, fields, each))
                        .isPresent();
    }
}
