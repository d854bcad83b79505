package dev.casty.lint;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CatchTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.TryTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Syntax;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.UnionType;

/**
 * Determines whether code takes care of a handler's reply. Any mention of the {@code ReplyTo} counts, because the
 * handler may store it or pass it on.
 */
final class ReplyUses {
    private static final String OPTIONAL = "java.util.Optional";

    /** The context methods that answer the ask, or have the message handled again. */
    private static final Set<String> CONTEXT_METHODS = Set.of("stash", "reply", "refuse");

    private final ClassIndex index;
    private final Element replyTo;
    /** Whether the handler tests an {@code Optional}, and so may deal with the empty case separately. */
    private final boolean testsOptional;

    ReplyUses(ClassIndex index, Element replyTo, TreePath body) {
        this.index = index;
        this.replyTo = replyTo;
        testsOptional = Syntax.descendants(body).stream()
                .anyMatch(each -> Set.of("isPresent", "isEmpty").contains(Syntax.methodName(each))
                        && index.isMemberOf(each, OPTIONAL));
    }

    /** Returns whether code uses the reply, other than only when an {@code Optional} is present. */
    boolean isUsedIn(TreePath code) {
        return index.reachable(code, each -> !isOnlyIfPresent(each)).stream()
                .map(ClassIndex.Reached::tree)
                .anyMatch(each -> isReplyTo(each)
                        || (CONTEXT_METHODS.contains(Syntax.methodName(each))
                                && index.isMemberOf(each, Names.CONTEXT)));
    }

    private boolean isOnlyIfPresent(TreePath call) {
        if (testsOptional || !Syntax.methodName(call).startsWith("ifPresent") || !index.isMemberOf(call, OPTIONAL)) {
            return false;
        }
        return Stream.concat(
                        Syntax.receiver(call).stream(),
                        Syntax.arguments(call).stream().skip(1))
                .noneMatch(this::isUsedIn);
    }

    private boolean isReplyTo(TreePath code) {
        return code.getLeaf() instanceof IdentifierTree
                && replyTo.equals(index.trees().getElement(code));
    }

    /** Returns whether a {@code try} statement can enter a {@code catch} clause before it has used the reply. */
    boolean canCatchBeforeUse(TreePath attempt, TreePath clause) {
        var caught = index.element(new TreePath(clause, ((CatchTree) clause.getLeaf()).getParameter())).stream()
                .map(Element::asType)
                .<TypeMirror>flatMap(
                        type -> type instanceof UnionType union ? union.getAlternatives().stream() : Stream.of(type))
                .toList();
        var finallyBlock = ((TryTree) attempt.getLeaf()).getFinallyBlock();
        var code = Syntax.descendants(
                attempt,
                each -> !(each.getLeaf() instanceof CatchTree)
                        && each.getLeaf() != finallyBlock
                        && !(each.getLeaf() instanceof BlockTree
                                && each.getParentPath().getLeaf() instanceof LambdaExpressionTree));
        boolean isUsed = false;
        for (var each : code) {
            // The arguments of the reply are evaluated before it is sent, so the rest of its statement still counts.
            if (isUsed && each.getLeaf() instanceof StatementTree) {
                return false;
            }
            if (caught.stream().anyMatch(type -> canThrow(each, type))) {
                return true;
            }
            isUsed |= each.getLeaf() instanceof ExpressionStatementTree ? isUsedIn(each) : isReplyTo(each);
        }
        return false;
    }

    private boolean canThrow(TreePath code, TypeMirror caught) {
        if (code.getLeaf() instanceof ThrowTree failure) {
            return index.type(Syntax.child(code, failure.getExpression()))
                    .filter(thrown -> areRelated(thrown, caught))
                    .isPresent();
        }
        if (!(code.getLeaf() instanceof MethodInvocationTree || code.getLeaf() instanceof NewClassTree)
                || !(index.trees().getElement(code) instanceof ExecutableElement method)
                || Stream.concat(Syntax.receiver(code).stream(), Syntax.arguments(code).stream())
                        .anyMatch(this::isReplyTo)) {
            return false;
        }
        boolean catchesUnchecked = Names.is(caught, "java.lang.RuntimeException")
                || Set.of("java.lang.Exception", "java.lang.Throwable").contains(Names.of(caught));
        return method.getThrownTypes().stream().anyMatch(thrown -> areRelated(thrown, caught))
                || (catchesUnchecked && !isRecordAccess(method));
    }

    private static boolean isRecordAccess(ExecutableElement method) {
        return method.getEnclosingElement() instanceof TypeElement type
                && type.getKind() == ElementKind.RECORD
                && (method.getKind() == ElementKind.CONSTRUCTOR
                        || type.getRecordComponents().stream()
                                .anyMatch(each -> each.getSimpleName().equals(method.getSimpleName())));
    }

    private static boolean areRelated(TypeMirror one, TypeMirror other) {
        return Names.is(one, Names.of(other)) || Names.is(other, Names.of(one));
    }
}
