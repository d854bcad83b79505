package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Mutations;
import dev.casty.lint.source.Operation;
import dev.casty.lint.source.RefCall;
import dev.casty.lint.source.SharedValues;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;

/**
 * Warns about a caller that passes a local collection to an operation, and modifies it without waiting for the reply.
 * Unlike a message class, an operation has no constructor that could copy its arguments.
 */
final class ModifiedArgumentCheck implements CallCheck {
    private static final String CODE = "CASTY-0608";

    @Override
    public void check(ClassIndex index, TreePath call, Warnings warnings) {
        RefCall.of(index, call)
                .filter(each -> each.form() != RefCall.Form.ASK)
                .ifPresent(sent -> sent.operation().ifPresent(each -> check(index, sent, each, warnings)));
    }

    private static void check(ClassIndex index, RefCall call, Operation operation, Warnings warnings) {
        call.payload().stream()
                .flatMap(each -> SharedValues.in(index, each))
                .flatMap(each -> index.element(each).stream())
                .filter(each -> each.getKind() == ElementKind.LOCAL_VARIABLE || each.getKind() == ElementKind.PARAMETER)
                .filter(each -> Mutations.holdsUnsynchronized(index, each) && isModifiedAfter(index, each, call.tree()))
                .findFirst()
                .ifPresent(variable -> warnings.print(
                        CODE,
                        call.tree(),
                        variable.getSimpleName() + " is shared with " + operation.label()
                                + ", but the caller continues to modify it",
                        List.of("pass a copy, such as " + SharedValues.copyOf(variable))));
    }

    /** After any wait, the operation may be over. After an assignment, the variable holds another collection. */
    private static boolean isModifiedAfter(ClassIndex index, Element variable, TreePath call) {
        return statementsFrom(call)
                .flatMap(each -> Syntax.descendants(each, part -> !Callbacks.isDeferred(index, part)).stream())
                .takeWhile(each -> !Callbacks.isWait(index, each)
                        && !isLaterAsk(index, each, call)
                        && !(isUse(index, each, variable) && Mutations.isAssigned(each)))
                .anyMatch(each -> isUse(index, each, variable)
                        && Mutations.isModified(index, each)
                        && !Syntax.contains(call, each));
    }

    /** Returns the statement of a call, and the statements that follow it in the blocks around it, up to a jump. */
    private static Stream<TreePath> statementsFrom(TreePath call) {
        var following = Syntax.ancestors(call)
                .takeWhile(each -> !Syntax.isLambdaOrClass(each))
                .flatMap(each -> Syntax.statementsAfter(each).stream());
        return Stream.concat(Syntax.enclosingStatement(call).stream(), following)
                .takeWhile(each -> !Syntax.isJump(each));
    }

    private static boolean isLaterAsk(ClassIndex index, TreePath code, TreePath call) {
        return !Syntax.contains(call, code) && BlockingAsks.of(index, code).isPresent();
    }

    private static boolean isUse(ClassIndex index, TreePath code, Element variable) {
        return variable.equals(index.trees().getElement(code));
    }
}
