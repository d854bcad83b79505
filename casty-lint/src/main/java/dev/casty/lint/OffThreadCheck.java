package dev.casty.lint;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.SynchronizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.Callbacks.Concurrency;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.ClassIndex.Reached;
import dev.casty.lint.source.Mutations;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Syntax;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.TypeKind;

/** Warns about a callback that uses the actor's mutable fields or its context on another thread. */
final class OffThreadCheck implements Check {
    private static final String CODE = "CASTY-0603";
    private static final Set<String> THREAD_SAFE_CONTEXT_METHODS = Set.of("self", "system", "clock");

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        var fields = new ActorFields(index, actor);
        var reported = new HashSet<Tree>();
        for (var call : ActorClasses.ownCode(index.trees(), actor)) {
            var callbacks = callbacks(index, call);
            var concurrency = callbacks.isEmpty() ? Optional.<Concurrency>empty() : Callbacks.of(index, call);
            if (concurrency.isPresent()) {
                var search = new Search(index, fields, concurrency.get());
                callbacks.stream()
                        .flatMap(each -> search.firstAccess(each).stream())
                        .filter(access -> reported.add(access.site().getLeaf()))
                        .forEach(access -> print(index, access, Callbacks.isParallelStream(index, call), warnings));
            }
        }
    }

    /** Returns the callbacks that a call receives. An anonymous class may itself be a {@code Thread}. */
    private static List<TreePath> callbacks(ClassIndex index, TreePath call) {
        var arguments = Syntax.arguments(call).stream().map(index::resolve);
        return Stream.concat(arguments, Stream.of(call).filter(each -> each.getLeaf() instanceof NewClassTree))
                .filter(Callbacks::isCallback)
                .toList();
    }

    private static void print(ClassIndex index, Reached access, boolean isStream, Warnings warnings) {
        var method = Syntax.methodName(access.tree());
        var problem = method.isEmpty()
                ? index.element(access.tree()).orElseThrow().getSimpleName() + " is accessed"
                : "ctx." + method + "(...) is called";
        var through = access.site().getLeaf() == access.tree().getLeaf()
                ? ""
                : ", through " + Syntax.methodName(access.site()) + "(...)";
        warnings.print(
                CODE,
                access.site(),
                problem + " outside the actor's thread" + through,
                isStream
                        ? List.of("collect the stream's results and use them afterwards, or use a sequential stream")
                        : List.of(
                                "use ctx.pipeToSelf(stage, ...) to handle the result on the actor's thread,",
                                "or send the actor a message from the callback"));
    }

    private record Search(ClassIndex index, ActorFields fields, Concurrency concurrency) {
        Optional<Reached> firstAccess(TreePath callback) {
            var code = callback.getLeaf() instanceof NewClassTree creation
                    ? new TreePath(callback, creation.getClassBody())
                    : callback;
            return index.reachable(code, _ -> true).stream()
                    .filter(each -> isContextCall(each.tree()) || isRace(each, callback))
                    .findFirst();
        }

        private boolean isContextCall(TreePath call) {
            var method = Syntax.methodName(call);
            return !method.isEmpty()
                    && !THREAD_SAFE_CONTEXT_METHODS.contains(method)
                    && index.isMemberOf(call, Names.CONTEXT);
        }

        private boolean isRace(Reached access, TreePath callback) {
            var use = access.tree();
            var field = fields.field(use);
            if (field.isEmpty() || concurrency == Concurrency.NONE || isLocked(use) || isLocked(access.site())) {
                return false;
            }
            boolean readsRace = concurrency == Concurrency.WITH_ACTOR;
            // The receiver of a method reference is evaluated on the actor's thread.
            if (callback.getLeaf() instanceof MemberReferenceTree
                    && access.site().getLeaf() == use.getLeaf()) {
                return Syntax.parent(use).getLeaf() == callback.getLeaf()
                        && isContainerRace(use, field.get(), readsRace);
            }
            return isContainerRace(use, field.get(), readsRace)
                    || (!field.get().getModifiers().contains(Modifier.VOLATILE)
                            && (Mutations.isAssigned(use) || (readsRace && fields.isReassigned(field.get()))));
        }

        private boolean isContainerRace(TreePath use, Element field, boolean readsRace) {
            // Tasks may write different elements of an array, and its length never changes.
            if (field.asType().getKind() == TypeKind.ARRAY
                    && (!readsRace
                            || (Syntax.parent(use).getLeaf() instanceof MemberSelectTree select
                                    && select.getIdentifier().contentEquals("length")))) {
                return false;
            }
            return (readsRace || Mutations.isModified(index, use)) && fields.isModifiedInPlace(field);
        }

        /** Code that holds a lock is assumed to use it correctly. */
        private static boolean isLocked(TreePath code) {
            return Syntax.ancestors(code)
                    .takeWhile(each -> !(each.getLeaf() instanceof ClassTree))
                    .anyMatch(each -> switch (each.getLeaf()) {
                        case SynchronizedTree _ -> true;
                        case MethodTree method ->
                            method.getModifiers().getFlags().contains(Modifier.SYNCHRONIZED);
                        case TryTree attempt ->
                            attempt.getFinallyBlock() != null
                                    && Syntax.descendants(new TreePath(each, attempt.getFinallyBlock())).stream()
                                            .anyMatch(call ->
                                                    Syntax.methodName(call).equals("unlock"));
                        default -> false;
                    });
        }
    }
}
