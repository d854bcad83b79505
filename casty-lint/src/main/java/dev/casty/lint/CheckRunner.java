package dev.casty.lint;

import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.util.Elements;
import javax.tools.Diagnostic;

/** Runs the checks on each top-level class as soon as javac has resolved its names and types. */
record CheckRunner(Trees trees, Elements elements, List<Check> checks, List<CallCheck> callChecks)
        implements TaskListener {
    @Override
    public void finished(TaskEvent event) {
        if (event.getKind() == TaskEvent.Kind.ANALYZE && event.getTypeElement() != null) {
            var type = trees.getPath(event.getTypeElement());
            if (type != null) { // package-info has no class tree
                guarded(type, "all checks", () -> {
                    var index = new ClassIndex(trees, elements, type);
                    checkActors(index, type);
                    checkCalls(index, type);
                });
            }
        }
    }

    private void checkCalls(ClassIndex index, TreePath type) {
        var calls = Syntax.descendants(type).stream()
                .filter(each ->
                        each.getLeaf() instanceof MethodInvocationTree || each.getLeaf() instanceof MemberReferenceTree)
                .toList();
        var warnings = new Warnings(trees);
        for (var check : callChecks) {
            guarded(type, "a check", () -> calls.forEach(call -> check.check(index, call, warnings)));
        }
    }

    private void checkActors(ClassIndex index, TreePath type) {
        var warnings = new Warnings(trees);
        for (var actor : ActorClasses.in(trees, type)) {
            for (var check : checks) {
                guarded(actor, "a check", () -> check.check(index, actor, warnings));
            }
        }
    }

    /** An exception would abort javac. It is reported as a note, because a warning would fail a -Werror build. */
    private void guarded(TreePath type, String skipped, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | AssertionError | StackOverflowError failure) {
            var origin = Stream.of(failure.getStackTrace())
                    .findFirst()
                    .map(each -> " at " + each)
                    .orElse("");
            trees.printMessage(
                    Diagnostic.Kind.NOTE,
                    "casty-lint skipped " + skipped + " of this class after an internal error: " + failure + origin,
                    type.getLeaf(),
                    type.getCompilationUnit());
        }
    }
}
