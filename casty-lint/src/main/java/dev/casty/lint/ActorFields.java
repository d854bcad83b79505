package dev.casty.lint;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Handler;
import dev.casty.lint.source.Mutations;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Syntax;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/** Determines which fields of an actor or behavior change after the actor has started. */
final class ActorFields {
    /** The methods that run before an instance handles its first message. */
    static final List<String> START_HOOKS = List.of("OnStart", "PostRestart", "LoadState");

    private final ClassIndex index;
    private final List<TypeMirror> owners;

    ActorFields(ClassIndex index, TreePath actor) {
        this.index = index;
        owners = Syntax.ancestors(actor)
                .filter(each -> ActorClasses.isActor(index.trees(), each))
                .flatMap(each -> index.element(each).stream())
                .map(Element::asType)
                .toList();
    }

    /** Returns the instance field of the actor or behavior that an expression refers to. */
    Optional<Element> field(TreePath expression) {
        if (!(expression.getLeaf() instanceof IdentifierTree || expression.getLeaf() instanceof MemberSelectTree)) {
            return Optional.empty();
        }
        return index.element(expression)
                .filter(each -> each.getKind() == ElementKind.FIELD
                        && !each.getModifiers().contains(Modifier.STATIC)
                        && each.getEnclosingElement() instanceof TypeElement declaring
                        && owners.stream()
                                .anyMatch(owner -> Names.is(
                                        owner, declaring.getQualifiedName().toString())));
    }

    /** Returns whether a field is assigned after startup. */
    boolean isReassigned(Element field) {
        return index.uses(field).stream().anyMatch(use -> Mutations.isAssigned(use) && !isStartup(use));
    }

    /**
     * Returns whether a field holds a container that is not thread-safe and is modified after startup. A container that
     * is declared as an interface and created elsewhere may be thread-safe, so it doesn't count.
     */
    boolean isModifiedInPlace(Element field) {
        return Mutations.holdsUnsynchronized(index, field)
                && index.uses(field).stream().anyMatch(use -> Mutations.isModified(index, use) && !isStartup(use));
    }

    /** Returns whether code runs only in an initializer, a constructor or a start hook. */
    boolean isStartup(TreePath code) {
        return isStartup(code, new HashSet<>());
    }

    private boolean isStartup(TreePath code, Set<Element> seen) {
        for (var each : Syntax.ancestors(code).toList()) {
            if (Callbacks.isDeferred(index, each)) {
                return false;
            }
            if (each.getLeaf() instanceof MethodTree) {
                return index.element(each)
                        .filter(method -> isStartupMethod(method, seen))
                        .isPresent();
            }
        }
        return true;
    }

    private boolean isStartupMethod(Element method, Set<Element> seen) {
        if (method.getKind() == ElementKind.CONSTRUCTOR || Names.hasAny(method, START_HOOKS) || !seen.add(method)) {
            return true;
        }
        var calls = index.uses(method);
        return !Handler.isCalledByRuntime(method)
                && !calls.isEmpty()
                && calls.stream().allMatch(each -> isStartup(each, seen));
    }
}
