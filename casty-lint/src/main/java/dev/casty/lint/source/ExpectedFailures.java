package dev.casty.lint.source;

import com.sun.source.tree.CatchTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.TryTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.UnionType;

/** Recognizes code that may provoke an exception on purpose, as a test does. Such a call is not a mistake. */
public final class ExpectedFailures {
    public static final String ILLEGAL_ARGUMENT = "java.lang.IllegalArgumentException";
    public static final String ILLEGAL_STATE = "java.lang.IllegalStateException";

    private static final Set<String> SUPERCLASSES =
            Set.of("java.lang.RuntimeException", "java.lang.Exception", "java.lang.Throwable");

    private ExpectedFailures() {}

    /** Returns whether the code around a call may expect it to throw this direct subclass of RuntimeException. */
    public static boolean mayExpect(Trees trees, TreePath call, String exception) {
        return Syntax.ancestors(call)
                .anyMatch(each -> isCaught(trees, each, exception)
                        || mayBeAsserted(trees, each)
                        || declaresExpectedException(trees, each));
    }

    private static boolean isCaught(Trees trees, TreePath code, String exception) {
        var parent = code.getParentPath();
        return parent != null
                && parent.getLeaf() instanceof TryTree attempt
                && !(code.getLeaf() instanceof CatchTree)
                && code.getLeaf() != attempt.getFinallyBlock()
                && attempt.getCatches().stream()
                        .flatMap(each -> caughtTypes(trees, new TreePath(parent, each), each))
                        .map(Names::of)
                        .anyMatch(each -> each.equals(exception) || SUPERCLASSES.contains(each));
    }

    private static Stream<? extends TypeMirror> caughtTypes(Trees trees, TreePath path, CatchTree clause) {
        return Stream.ofNullable(trees.getElement(new TreePath(path, clause.getParameter())))
                .map(Element::asType)
                .<TypeMirror>flatMap(
                        type -> type instanceof UnionType union ? union.getAlternatives().stream() : Stream.of(type));
    }

    /** Any method that takes a lambda may work like {@code assertThrows}, except those of the JDK and of Casty. */
    private static boolean mayBeAsserted(Trees trees, TreePath code) {
        if (!(code.getLeaf() instanceof LambdaExpressionTree || code.getLeaf() instanceof MemberReferenceTree)) {
            return false;
        }
        var user = Syntax.parent(code);
        return !(user.getLeaf() instanceof MethodInvocationTree
                && trees.getElement(user) instanceof ExecutableElement method
                && Names.ofOwner(method).matches("java\\..*|dev\\.casty\\.(testkit\\.)?[A-Z]\\w*"));
    }

    /** Recognizes {@code @Test(expected = ...)} of JUnit 4, and {@code expectedExceptions} of TestNG. */
    private static boolean declaresExpectedException(Trees trees, TreePath code) {
        return code.getLeaf() instanceof MethodTree
                && trees.getElement(code) instanceof ExecutableElement method
                && method.getAnnotationMirrors().stream()
                        .flatMap(each -> each.getElementValues().keySet().stream())
                        .anyMatch(each -> each.getSimpleName().toString().startsWith("expected"));
    }
}
