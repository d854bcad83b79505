package dev.casty.lint;

import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.util.TreePath;
import java.util.List;

/** Warns about work in a durable actor's {@code @OnStart} hook that is meant for its first activation, but runs at each. */
final class StartHookCheck implements Check {
    private static final String CODE = "CASTY-0611";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        if (!ActorClasses.isDurable(index.trees(), actor)) {
            return;
        }
        for (var each : ActorClasses.ownCode(index.trees(), actor)) {
            if (each.getLeaf() instanceof MethodTree
                    && index.element(each)
                            .filter(method -> Names.hasAny(method, List.of("OnStart")))
                            .isPresent()) {
                unconditionalCalls(each).forEach(call -> checkCall(index, call, warnings));
            }
        }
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
        if (!index.isMemberOf(call, Names.CONTEXT)) {
            return;
        }
        var name = Syntax.methodName(call);
        var arguments = Syntax.arguments(call);
        if (name.equals("become")) {
            warnings.print(
                    CODE,
                    call,
                    "become(...) pushes another behavior at every activation, on top of the recovered one",
                    List.of("call it only if a persisted field shows that this is the first activation"));
        } else if (name.equals("remind")
                && arguments.size() > 1
                && index.hasType(arguments.get(1), "java.time.Duration")) {
            warnings.print(
                    CODE,
                    call,
                    "remind(...) postpones the reminder at every activation, and sets it again after it has fired",
                    List.of("guard it with ctx.hasReminder(...) and a persisted field"));
        }
    }
}
