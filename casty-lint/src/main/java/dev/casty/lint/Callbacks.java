package dev.casty.lint;

import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Syntax;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;

/** Determines when, and on which thread, a lambda, method reference or anonymous class runs. */
final class Callbacks {
    private static final String FUTURE = "java.util.concurrent.Future";
    private static final String STAGE = "java.util.concurrent.CompletionStage";
    private static final String STREAM = "java.util.stream.BaseStream";
    private static final String THREAD = "java.lang.Thread";

    /** The types whose methods run their callbacks on another thread, or may do so. */
    private static final List<String> ASYNCHRONOUS =
            List.of(STAGE, THREAD, "java.lang.Thread.Builder", "java.util.concurrent.Executor", "java.util.Timer");

    /** The types whose methods run their callbacks before they return, or as part of a stream's terminal operation. */
    private static final List<String> SYNCHRONOUS =
            List.of("java.lang.Iterable", "java.util.Map", "java.util.Optional", STREAM);

    /** The code that can run concurrently with a callback on another thread. */
    enum Concurrency {
        /** The actor continues, and may handle further messages. */
        WITH_ACTOR,
        /** The actor probably waits, but several callbacks may run at once. */
        WITH_EACH_OTHER,
        /** The actor waits for this callback. */
        NONE
    }

    private Callbacks() {}

    static boolean isCallback(TreePath path) {
        return path.getLeaf() instanceof LambdaExpressionTree
                || path.getLeaf() instanceof MemberReferenceTree
                || (path.getLeaf() instanceof NewClassTree creation && creation.getClassBody() != null);
    }

    /** Returns whether a tree is a callback that may run after the surrounding method has returned. */
    static boolean isDeferred(ClassIndex index, TreePath path) {
        return isCallback(path) && SYNCHRONOUS.stream().noneMatch(each -> index.isMemberOf(Syntax.parent(path), each));
    }

    /** Returns how the callbacks passed to a call run, or empty if they stay on the actor's thread. */
    static Optional<Concurrency> of(ClassIndex index, TreePath call) {
        if (isParallelStream(index, call)) {
            return Optional.of(
                    Syntax.methodName(call).equals("forEachOrdered") ? Concurrency.NONE : Concurrency.WITH_EACH_OTHER);
        }
        if (ASYNCHRONOUS.stream().noneMatch(each -> index.isMemberOf(call, each))) {
            return Optional.empty();
        }
        if (isAwaited(index, call)) {
            return Optional.of(Concurrency.NONE);
        }
        return Optional.of(mayBeAwaited(index, call) ? Concurrency.WITH_EACH_OTHER : Concurrency.WITH_ACTOR);
    }

    /** Returns whether a call is an operation on a parallel stream. */
    static boolean isParallelStream(ClassIndex index, TreePath call) {
        var seen = new HashSet<Tree>();
        var step = Optional.of(call).filter(each -> index.isMemberOf(each, STREAM));
        while (step.isPresent() && seen.add(step.get().getLeaf())) {
            var name = Syntax.methodName(step.get());
            if (name.equals("parallel") || name.equals("parallelStream") || name.equals("sequential")) {
                return !name.equals("sequential");
            }
            step = Syntax.receiver(step.get()).map(index::resolve).filter(each -> index.hasType(each, STREAM));
        }
        return false;
    }

    /** Returns whether the code blocks on a future or thread, possibly through later stages or a local variable. */
    static boolean isAwaited(ClassIndex index, TreePath future) {
        return isAwaited(index, future, new HashSet<>());
    }

    private static boolean isAwaited(ClassIndex index, TreePath future, Set<Element> seen) {
        var call = Syntax.callOn(future).filter(each -> each.getLeaf() instanceof MethodInvocationTree);
        if (call.isPresent()) {
            return isWait(index, call.get())
                    || (index.hasType(call.get(), STAGE) && isAwaited(index, call.get(), seen));
        }
        var parent = Syntax.parent(future);
        if (Syntax.methodName(parent).equals("allOf")) {
            return isAwaited(index, parent, seen);
        }
        return parent.getLeaf() instanceof VariableTree
                && index
                        .element(parent)
                        .filter(variable -> variable.getKind() == ElementKind.LOCAL_VARIABLE && seen.add(variable))
                        .stream()
                        .flatMap(variable -> index.uses(variable).stream())
                        .anyMatch(use -> lambdaDepth(use) == lambdaDepth(parent) && isAwaited(index, use, seen));
    }

    private static long lambdaDepth(TreePath path) {
        return Syntax.ancestors(path).filter(Callbacks::isCallback).count();
    }

    /** Returns whether a {@code try} statement closes the executor, or the method blocks afterwards. */
    private static boolean mayBeAwaited(ClassIndex index, TreePath call) {
        return Syntax.receiver(call)
                        .flatMap(index::element)
                        .filter(each -> each.getKind() == ElementKind.RESOURCE_VARIABLE)
                        .isPresent()
                || Syntax.enclosingMethod(call).stream()
                        .flatMap(method -> Syntax.descendants(method).stream())
                        .dropWhile(each -> each.getLeaf() != call.getLeaf())
                        .anyMatch(each -> isWait(index, each));
    }

    /** Returns whether a call blocks on a future, a thread, a latch or an executor. */
    static boolean isWait(ClassIndex index, TreePath call) {
        return switch (Syntax.methodName(call)) {
            case "join", "get" -> index.isMemberOf(call, FUTURE) || index.isMemberOf(call, THREAD);
            case "await" -> index.isMemberOf(call, "java.util.concurrent.CountDownLatch");
            case "awaitTermination", "close" -> index.isMemberOf(call, "java.util.concurrent.ExecutorService");
            default -> false;
        };
    }
}
