package dev.casty.lint.source;

import com.sun.source.tree.CaseTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.PatternCaseLabelTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.util.TreePath;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.type.TypeMirror;

/** Finds the type patterns that a parameter must have matched for some code to run. */
public final class TypeTests {
    private TypeTests() {}

    /** Returns the types from the arrow cases and the {@code if (x instanceof T)} branches around the code. */
    public static List<TypeMirror> passedBefore(ClassIndex index, TreePath parameter, TreePath code) {
        return index.element(parameter).stream()
                .filter(variable -> index.values(variable).isEmpty())
                .flatMap(variable -> Syntax.ancestors(code)
                        .takeWhile(each -> !(each.getLeaf() instanceof MethodTree))
                        .flatMap(each -> testOf(index, variable, each).stream()))
                .flatMap(each -> index.type(each).stream())
                .toList();
    }

    /** Returns the pattern or type that guards a branch. A case with a colon can also be entered by falling through. */
    private static Optional<TreePath> testOf(ClassIndex index, Element variable, TreePath branch) {
        var parent = branch.getParentPath();
        if (branch.getLeaf() instanceof CaseTree option
                && option.getCaseKind() == CaseTree.CaseKind.RULE
                && option.getLabels().size() == 1
                && option.getLabels().getFirst() instanceof PatternCaseLabelTree label
                && isVariable(index, selector(parent), variable)) {
            return Optional.of(new TreePath(new TreePath(branch, label), label.getPattern()));
        }
        if (parent.getLeaf() instanceof IfTree choice && choice.getThenStatement() == branch.getLeaf()) {
            var condition = Syntax.child(parent, choice.getCondition());
            if (condition.getLeaf() instanceof InstanceOfTree test
                    && isVariable(index, Syntax.child(condition, test.getExpression()), variable)) {
                return Optional.of(
                        new TreePath(condition, test.getPattern() == null ? test.getType() : test.getPattern()));
            }
        }
        return Optional.empty();
    }

    private static TreePath selector(TreePath choice) {
        return Syntax.child(
                choice,
                choice.getLeaf() instanceof SwitchTree statement
                        ? statement.getExpression()
                        : ((SwitchExpressionTree) choice.getLeaf()).getExpression());
    }

    private static boolean isVariable(ClassIndex index, TreePath expression, Element variable) {
        return variable.equals(index.trees().getElement(expression));
    }
}
