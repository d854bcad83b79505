package dev.casty.lint;

import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Handler;
import dev.casty.lint.source.Mutations;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** Determines which changes of its fields a durable actor persists, following the rules of {@code @Durable}. */
record PersistedFields(Elements elements, ClassIndex index, TypeElement actor) {
    /**
     * Returns whether a value that is put into a field is recovered, and then used.
     *
     * @param change the field's declaration, or the mention of the field that changes it
     */
    boolean keeps(Element field, TreePath change) {
        return isPersisted(field)
                && !mayBeSetAtStart(field)
                && !isChangedAfter(field, change)
                && isUsedAsRecovered(field);
    }

    /** An inherited field doesn't count, because the code of its own class is not known. */
    private boolean isPersisted(Element field) {
        return field.getKind() == ElementKind.FIELD
                && actor.equals(field.getEnclosingElement())
                && !field.getModifiers().contains(Modifier.STATIC)
                && !field.getModifiers().contains(Modifier.TRANSIENT)
                && !isExcluded(field)
                && !isConstructorArgument(field)
                && elements.getAllMembers(actor).stream().noneMatch(each -> Names.isAnnotated(each, "SaveState"));
    }

    private boolean isExcluded(Element field) {
        return actor.getAnnotationMirrors().stream()
                .filter(each -> Names.of(each.getAnnotationType()).equals("dev.casty.annotation.Durable"))
                .flatMap(each -> each.getElementValues().values().stream())
                .<Object>flatMap(each -> each.getValue() instanceof List<?> names ? names.stream() : Stream.of(each))
                .anyMatch(each -> each instanceof AnnotationValue name
                        && field.getSimpleName().toString().equals(name.getValue()));
    }

    private boolean isConstructorArgument(Element field) {
        return field.getModifiers().contains(Modifier.FINAL)
                && ElementFilter.constructorsIn(actor.getEnclosedElements()).stream()
                        .flatMap(each -> each.getParameters().stream())
                        .anyMatch(each -> each.getSimpleName().equals(field.getSimpleName()));
    }

    /** A start hook runs after every recovery. If it is inherited, it may call any method of the actor. */
    private boolean mayBeSetAtStart(Element field) {
        return elements.getAllMembers(actor).stream()
                .filter(each -> Names.hasAny(each, ActorFields.START_HOOKS))
                .anyMatch(hook -> !actor.equals(hook.getEnclosingElement())
                        || reachedFrom(index.trees().getPath(hook)).anyMatch(each -> changes(each, field)));
    }

    /** Only the value that a field has at the end of a handler or constructor is stored. */
    private boolean isChangedAfter(Element field, TreePath change) {
        if (change.getLeaf() instanceof VariableTree) {
            return methods()
                    .filter(each -> ((MethodTree) each.getLeaf()).getReturnType() == null)
                    .flatMap(this::reachedFrom)
                    .anyMatch(each -> changes(each, field));
        }
        return methods()
                .anyMatch(method -> reachedFrom(method)
                        .dropWhile(each -> each.getLeaf() != change.getLeaf())
                        .skip(1)
                        .anyMatch(each -> changes(each, field)));
    }

    /** A field that every handler overwrites before it reads it is scratch space, whose stored value doesn't matter. */
    private boolean isUsedAsRecovered(Element field) {
        return methods()
                .filter(each ->
                        index.element(each).filter(Handler::isCalledByRuntime).isPresent())
                .flatMap(handler -> reachedFrom(handler)
                        .filter(each -> field.equals(index.trees().getElement(each)))
                        .limit(1))
                .anyMatch(first -> !Mutations.isAssigned(first)
                        && Syntax.callOn(first)
                                .filter(call -> Syntax.methodName(call).equals("clear"))
                                .isEmpty());
    }

    private Stream<TreePath> methods() {
        return Syntax.descendants(index.trees().getPath(actor)).stream()
                .filter(each -> each.getLeaf() instanceof MethodTree);
    }

    private Stream<TreePath> reachedFrom(TreePath method) {
        return index.reachable(method, _ -> true).stream().map(ClassIndex.Reached::tree);
    }

    private boolean changes(TreePath code, Element field) {
        return field.equals(index.trees().getElement(code))
                && (Mutations.isAssigned(code) || Mutations.isModified(index, code));
    }
}
