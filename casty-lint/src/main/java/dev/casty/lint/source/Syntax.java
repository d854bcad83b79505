package dev.casty.lint.source;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Navigates syntax trees. Parentheses and casts are skipped in both directions. */
public final class Syntax {
    private Syntax() {}

    /** Returns the path of a direct child, without the parentheses and casts around it. */
    public static TreePath child(TreePath parent, Tree child) {
        var path = new TreePath(parent, child);
        return switch (child) {
            case ParenthesizedTree parenthesized -> child(path, parenthesized.getExpression());
            case TypeCastTree cast -> child(path, cast.getExpression());
            default -> path;
        };
    }

    /** Returns the expression or statement that uses an expression. */
    public static TreePath parent(TreePath expression) {
        var parent = expression.getParentPath();
        return parent.getLeaf() instanceof ParenthesizedTree || parent.getLeaf() instanceof TypeCastTree
                ? parent(parent)
                : parent;
    }

    /** Returns whether {@code expression} is the given child of its {@link #parent}. */
    public static boolean isChild(TreePath expression, @Nullable Tree child) {
        return child != null && child(parent(expression), child).getLeaf() == expression.getLeaf();
    }

    /** Returns a tree and the trees around it, innermost first. */
    public static Stream<TreePath> ancestors(TreePath path) {
        return Stream.iterate(path, Objects::nonNull, TreePath::getParentPath);
    }

    /** Returns the innermost method or constructor around a tree. */
    public static Optional<TreePath> enclosingMethod(TreePath path) {
        return ancestors(path)
                .filter(each -> each.getLeaf() instanceof MethodTree)
                .findFirst();
    }

    /** Returns the innermost statement around a tree. */
    public static Optional<TreePath> enclosingStatement(TreePath path) {
        return ancestors(path)
                .filter(each -> each.getLeaf() instanceof StatementTree)
                .findFirst();
    }

    /** Returns whether a tree is another tree, or is around it. */
    public static boolean contains(TreePath outer, TreePath inner) {
        return ancestors(inner).anyMatch(each -> each.getLeaf() == outer.getLeaf());
    }

    /** Returns the statements of a block or of a case with a colon, or an empty list for any other tree. */
    public static List<? extends Tree> statementsOf(Tree parent) {
        return switch (parent) {
            case BlockTree block -> block.getStatements();
            case CaseTree option when option.getCaseKind() == CaseTree.CaseKind.STATEMENT -> option.getStatements();
            default -> List.of();
        };
    }

    /** Returns the statements that follow a statement in its block, or an empty list for any other tree. */
    public static List<TreePath> statementsAfter(TreePath statement) {
        var block = statement.getParentPath();
        return statementsOf(block.getLeaf()).stream()
                .dropWhile(each -> each != statement.getLeaf())
                .skip(1)
                .map(each -> new TreePath(block, each))
                .toList();
    }

    /** Returns whether a tree is a statement that never continues with the next one. */
    public static boolean isJump(TreePath path) {
        return switch (path.getLeaf().getKind()) {
            case BREAK, CONTINUE, RETURN, THROW, YIELD -> true;
            default -> false;
        };
    }

    /** Returns whether a tree is a lambda or a class, whose code doesn't run where it is written. */
    public static boolean isLambdaOrClass(TreePath path) {
        return path.getLeaf() instanceof LambdaExpressionTree || path.getLeaf() instanceof ClassTree;
    }

    /** Returns a tree and all trees in it, in source order. */
    public static List<TreePath> descendants(TreePath root) {
        return descendants(root, _ -> true);
    }

    /** Returns a tree and the trees in it, omitting each subtree that {@code isIncluded} rejects. */
    public static List<TreePath> descendants(TreePath root, Predicate<TreePath> isIncluded) {
        var found = new ArrayList<>(List.of(root));
        new TreePathScanner<Void, Void>() {
            @Override
            public Void scan(@Nullable Tree tree, Void any) {
                if (tree == null) {
                    return null;
                }
                var path = new TreePath(getCurrentPath(), tree);
                if (!isIncluded.test(path)) {
                    return null;
                }
                found.add(path);
                return super.scan(tree, null);
            }
        }.scan(root, null);
        return found;
    }

    /** Returns the name of the method in a call or method reference, or an empty string for any other tree. */
    public static String methodName(TreePath call) {
        return switch (call.getLeaf()) {
            case MemberReferenceTree reference -> reference.getName().toString();
            case MethodInvocationTree invocation ->
                switch (invocation.getMethodSelect()) {
                    case MemberSelectTree select -> select.getIdentifier().toString();
                    case IdentifierTree name -> name.getName().toString();
                    default -> "";
                };
            default -> "";
        };
    }

    /** Returns the expression before the dot of a call, or before the colons of a method reference. */
    public static Optional<TreePath> receiver(TreePath call) {
        if (call.getLeaf() instanceof MemberReferenceTree reference) {
            return Optional.of(child(call, reference.getQualifierExpression()));
        }
        return call.getLeaf() instanceof MethodInvocationTree invocation
                        && invocation.getMethodSelect() instanceof MemberSelectTree select
                ? Optional.of(child(new TreePath(call, select), select.getExpression()))
                : Optional.empty();
    }

    /** Returns the call or method reference whose {@link #receiver} is this expression. */
    public static Optional<TreePath> callOn(TreePath expression) {
        var parent = parent(expression);
        if (parent.getLeaf() instanceof MemberReferenceTree) {
            return Optional.of(parent);
        }
        return parent.getLeaf() instanceof MemberSelectTree select
                        && parent.getParentPath().getLeaf() instanceof MethodInvocationTree call
                        && call.getMethodSelect() == select
                ? Optional.of(parent.getParentPath())
                : Optional.empty();
    }

    /** Returns the arguments of a method or constructor call, or an empty list for any other tree. */
    public static List<TreePath> arguments(TreePath call) {
        List<? extends ExpressionTree> arguments = switch (call.getLeaf()) {
            case MethodInvocationTree invocation -> invocation.getArguments();
            case NewClassTree creation -> creation.getArguments();
            default -> List.of();
        };
        return arguments.stream().map(each -> child(call, each)).toList();
    }
}
