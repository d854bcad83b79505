package dev.casty.lint;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Syntax;
import java.util.List;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;

/** Warns about work in a durable actor's {@code @OnStart} hook that is meant for its first activation, but runs at each. */
final class StartHookCheck implements Check {
    private static final String CODE = "CASTY-0611";
    private static final List<String> GUARD = List.of("guard it with ctx.hasReminder(...) and a persisted field");

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        if (!ActorClasses.isDurable(index.trees(), actor)) {
            return;
        }
        for (var each : ActorClasses.ownCode(index.trees(), actor)) {
            if (index.isMethodWith(each, "OnStart")) {
                var unconditional = unconditionalCalls(each);
                unconditional.forEach(call -> checkCall(index, call, warnings));
                if (unconditional.stream().noneMatch(call -> isDelayedReminder(index, call))) {
                    checkGuards(index, actor, each, warnings);
                }
            }
        }
    }

    /** A hook that assigns a field may be recording its first activation, which needs no other guard. */
    private static void checkGuards(ClassIndex index, TreePath actor, TreePath hook, Warnings warnings) {
        var code = Syntax.descendants(hook);
        if (code.stream().anyMatch(each -> each.getLeaf() instanceof AssignmentTree)) {
            return;
        }
        boolean checksReminder =
                code.stream().anyMatch(each -> Syntax.methodName(each).equals("hasReminder"));
        boolean checksState = code.stream()
                .filter(each -> each.getLeaf() instanceof IfTree)
                .flatMap(each ->
                        Syntax.descendants(Syntax.child(each, ((IfTree) each.getLeaf()).getCondition())).stream())
                .anyMatch(each -> isState(index, each));
        for (var call :
                code.stream().filter(each -> isDelayedReminder(index, each)).toList()) {
            if (!checksReminder) {
                warnings.print(CODE, call, "remind(...) postpones the reminder at every activation", GUARD);
            } else if (!checksState && !isSetElsewhere(index, actor, call)) {
                warnings.print(CODE, call, "remind(...) sets the reminder again after it has fired", GUARD);
            }
        }
    }

    /** Includes any method of the actor, which probably reads a field. */
    private static boolean isState(ClassIndex index, TreePath expression) {
        return !index.isMemberOf(expression, Names.CONTEXT)
                && index.element(expression)
                        .filter(each -> each.getKind() == ElementKind.FIELD || each.getKind() == ElementKind.METHOD)
                        .filter(each -> !each.getModifiers().contains(Modifier.STATIC))
                        .isPresent();
    }

    /** A reminder that its handler sets again is meant to repeat. */
    private static boolean isSetElsewhere(ClassIndex index, TreePath actor, TreePath call) {
        var name = Syntax.arguments(call).getFirst().getLeaf().toString();
        return Syntax.descendants(actor).stream()
                .filter(each -> each.getLeaf() != call.getLeaf() && isDelayedReminder(index, each))
                .anyMatch(each ->
                        Syntax.arguments(each).getFirst().getLeaf().toString().equals(name));
    }

    private static boolean isDelayedReminder(ClassIndex index, TreePath call) {
        var arguments = index.isContextCall(call, "remind") ? Syntax.arguments(call) : List.<TreePath>of();
        return arguments.size() > 1 && index.hasType(arguments.get(1), "java.time.Duration");
    }

    /** Returns the calls that are statements of the method's own block, up to the first statement that may return. */
    private static List<TreePath> unconditionalCalls(TreePath method) {
        var body = ((MethodTree) method.getLeaf()).getBody();
        if (body == null) {
            return List.of();
        }
        var block = new TreePath(method, body);
        return body.getStatements().stream()
                .map(each -> new TreePath(block, each))
                .takeWhile(each ->
                        Syntax.descendants(each).stream().noneMatch(part -> part.getLeaf() instanceof ReturnTree))
                .filter(each -> each.getLeaf() instanceof ExpressionStatementTree)
                .map(each -> Syntax.child(each, ((ExpressionStatementTree) each.getLeaf()).getExpression()))
                .toList();
    }

    private static void checkCall(ClassIndex index, TreePath call, Warnings warnings) {
        if (index.isContextCall(call, "become")) {
            warnings.print(
                    CODE,
                    call,
                    "become(...) pushes another behavior at every activation, on top of the recovered one",
                    List.of("call it only if a persisted field shows that this is the first activation"));
        } else if (isDelayedReminder(index, call)) {
            warnings.print(
                    CODE,
                    call,
                    "remind(...) postpones the reminder at every activation, and sets it again after it has fired",
                    GUARD);
        }
    }
}
