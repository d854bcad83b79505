package dev.casty.lint;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ConstantCaseLabelTree;
import com.sun.source.tree.ContinueTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LabeledStatementTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.SynchronizedTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Syntax;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.DeclaredType;
import org.jspecify.annotations.Nullable;

/**
 * Searches a handler's control flow for a path that doesn't use the reply. A statement is <em>open</em> if it can
 * complete normally without using it. In doubt a statement is not open: a loop that uses the reply is assumed to run.
 */
final class ReplyPaths {
    private final ClassIndex index;
    private final ReplyUses uses;
    /** The statements that a {@code break} leaves without having used the reply. */
    private final Set<Tree> breakTargets = new HashSet<>();

    private @Nullable TreePath firstReturn;

    ReplyPaths(ClassIndex index, ReplyUses uses) {
        this.index = index;
        this.uses = uses;
    }

    /** Returns where such a path ends: at a {@code return} statement, or else at the end of the body. */
    Optional<TreePath> exitWithoutReply(TreePath body) {
        boolean isOpen = isOpen(body);
        return Optional.ofNullable(firstReturn == null && isOpen ? body : firstReturn);
    }

    private boolean isOpen(TreePath parent, @Nullable Tree child) {
        return child == null || isOpen(new TreePath(parent, child));
    }

    private boolean isOpen(TreePath path) {
        boolean completes = switch (path.getLeaf()) {
            case BlockTree block -> areOpen(path, block.getStatements());
            case IfTree branch -> isIfOpen(path, branch);
            case SwitchTree choice -> isSwitchOpen(path, choice);
            case TryTree attempt -> isTryOpen(path, attempt);
            case SynchronizedTree guarded -> isOpen(path, guarded.getBlock());
            case LabeledStatementTree labeled -> isOpen(path, labeled.getStatement());
            case WhileLoopTree loop -> isLoopOpen(path, loop.getStatement(), isTrue(path, loop.getCondition()));
            case DoWhileLoopTree loop -> isLoopOpen(path, loop.getStatement(), isTrue(path, loop.getCondition()));
            case ForLoopTree loop -> isLoopOpen(path, loop.getStatement(), isTrue(path, loop.getCondition()));
            case EnhancedForLoopTree loop -> isLoopOpen(path, loop.getStatement(), false);
            case ThrowTree _ -> false;
            case ContinueTree _ -> false;
            case BreakTree jump -> {
                target(path, jump).ifPresent(breakTargets::add);
                yield false;
            }
            case ReturnTree _ -> {
                if (firstReturn == null && !uses.isUsedIn(path)) {
                    firstReturn = path;
                }
                yield false;
            }
            default -> !uses.isUsedIn(path) && !alwaysThrows(path);
        };
        return completes || breakTargets.contains(path.getLeaf());
    }

    /** After {@code if (ok) reply}, the condition of a later {@code if} may be the complement of {@code ok}. */
    private boolean areOpen(TreePath parent, List<? extends StatementTree> statements) {
        boolean mayHaveReplied = false;
        for (var each : statements) {
            if ((mayHaveReplied && each instanceof IfTree) || !isOpen(parent, each)) {
                return false;
            }
            mayHaveReplied |= each instanceof IfTree branch
                    && !endsWithJump(branch.getThenStatement())
                    && uses.isUsedIn(new TreePath(parent, each));
        }
        return true;
    }

    private boolean isIfOpen(TreePath path, IfTree branch) {
        if (uses.isUsedIn(new TreePath(path, branch.getCondition()))) {
            return false;
        }
        boolean isThenOpen = isOpen(path, branch.getThenStatement());
        return isOpen(path, branch.getElseStatement()) || isThenOpen;
    }

    private boolean isLoopOpen(TreePath loop, StatementTree body, boolean isEndless) {
        if (uses.isUsedIn(loop)) {
            return false;
        }
        isOpen(loop, body); // finds the returns and breaks
        return !isEndless;
    }

    /** Every case is a possible entry point, so falling through to the next case adds no path. */
    private boolean isSwitchOpen(TreePath path, SwitchTree choice) {
        if (uses.isUsedIn(new TreePath(path, choice.getExpression()))) {
            return false;
        }
        boolean isOpen = !isExhaustive(path, choice);
        for (CaseTree each : choice.getCases()) {
            var branch = new TreePath(path, each);
            isOpen |= each.getCaseKind() == CaseTree.CaseKind.RULE
                    ? isOpen(branch, each.getBody())
                    : areOpen(branch, each.getStatements())
                            && each == choice.getCases().getLast();
        }
        return isOpen;
    }

    /** The compiler requires a switch to be exhaustive if it has patterns or selects on a sealed type. */
    private boolean isExhaustive(TreePath path, SwitchTree choice) {
        var constants = new HashSet<String>();
        for (CaseTree each : choice.getCases()) {
            for (var label : each.getLabels()) {
                if (!(label instanceof ConstantCaseLabelTree constant)) {
                    return true;
                }
                constants.add(constant.getConstantExpression().toString().replaceFirst(".*\\.", ""));
            }
        }
        return index.trees().getTypeMirror(Syntax.child(path, choice.getExpression())) instanceof DeclaredType type
                && (type.asElement().getKind() == ElementKind.ENUM
                        ? type.asElement().getEnclosedElements().stream()
                                .filter(each -> each.getKind() == ElementKind.ENUM_CONSTANT)
                                .allMatch(each ->
                                        constants.contains(each.getSimpleName().toString()))
                        : type.asElement().getModifiers().contains(Modifier.SEALED));
    }

    private boolean isTryOpen(TreePath path, TryTree attempt) {
        if (Stream.concat(Stream.ofNullable(attempt.getFinallyBlock()), attempt.getResources().stream())
                .anyMatch(each -> uses.isUsedIn(new TreePath(path, each)))) {
            return false;
        }
        boolean isOpen = isOpen(path, attempt.getBlock());
        for (var each : attempt.getCatches()) {
            var clause = new TreePath(path, each);
            isOpen |= uses.canCatchBeforeUse(path, clause) && isOpen(clause, each.getBlock());
        }
        return isOpen;
    }

    /** Returns whether a statement calls a method of this class that ends with a throw and never returns. */
    private boolean alwaysThrows(TreePath path) {
        return path.getLeaf() instanceof ExpressionStatementTree statement
                && index.callee(Syntax.child(path, statement.getExpression()))
                        .filter(method -> endsWithJump(((MethodTree) method.getLeaf()).getBody())
                                && Syntax.descendants(method).stream()
                                        .noneMatch(each -> each.getLeaf() instanceof ReturnTree))
                        .isPresent();
    }

    private static boolean endsWithJump(@Nullable StatementTree statement) {
        return statement instanceof BlockTree block
                ? !block.getStatements().isEmpty()
                        && endsWithJump(block.getStatements().getLast())
                : statement instanceof ReturnTree || statement instanceof ThrowTree || statement instanceof BreakTree;
    }

    private static boolean isTrue(TreePath loop, @Nullable ExpressionTree condition) {
        return condition == null
                || (Syntax.child(loop, condition).getLeaf() instanceof LiteralTree literal
                        && Objects.equals(literal.getValue(), true));
    }

    private static Optional<Tree> target(TreePath path, BreakTree jump) {
        return Syntax.ancestors(path)
                .map(TreePath::getLeaf)
                .filter(each -> jump.getLabel() == null
                        ? switch (each.getKind()) {
                            case SWITCH, WHILE_LOOP, DO_WHILE_LOOP, FOR_LOOP, ENHANCED_FOR_LOOP -> true;
                            default -> false;
                        }
                        : each instanceof LabeledStatementTree labeled
                                && labeled.getLabel().equals(jump.getLabel()))
                .findFirst();
    }
}
