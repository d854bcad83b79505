package dev.casty.lint;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.util.TreePath;
import java.util.List;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/**
 * Warns about a sorted collection that a handler assigns to a durable {@code Map} or {@code Set} field. Recovery takes
 * the ordering from the constructor's collection, so without one the field is recovered as an unsorted collection.
 */
final class LostOrderingCheck implements Check {
    private static final String CODE = "CASTY-0609";

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        var durable = ActorClasses.enclosingActor(index.trees(), actor).filter(LostOrderingCheck::persistsFields);
        if (durable.isEmpty()) {
            return;
        }
        var fields = new ActorFields(index, actor);
        for (var code : ActorClasses.ownCode(index.trees(), actor)) {
            if (code.getLeaf() instanceof AssignmentTree assignment
                    && losesOrdering(index, index.resolve(Syntax.child(code, assignment.getExpression())))) {
                fields.field(Syntax.child(code, assignment.getVariable()))
                        .filter(field -> isPersisted(durable.get(), field) && !isSorted(field.asType()))
                        .filter(field -> index.values(field).stream()
                                .noneMatch(each -> fields.isStartup(each) && mayBeSorted(index, each)))
                        .filter(field -> index.uses(field).stream().anyMatch(use -> Mutations.isModified(index, use)))
                        .ifPresent(field -> warnings.print(
                                CODE,
                                code,
                                field.getSimpleName()
                                        + " is sorted now, but will be recovered as an unsorted collection",
                                List.of("create the sorted collection in the field's initializer or in the"
                                        + " constructor")));
            }
        }
    }

    private static boolean persistsFields(TypeElement actor) {
        return Names.hasAny(actor, List.of("Durable"))
                && actor.getEnclosedElements().stream().noneMatch(each -> Names.hasAny(each, List.of("SaveState")));
    }

    private static boolean isPersisted(TypeElement actor, Element field) {
        return actor.equals(field.getEnclosingElement())
                && !field.getModifiers().contains(Modifier.TRANSIENT)
                && !Names.hasAny(field, List.of("EncodedBy"))
                && actor.getAnnotationMirrors().stream()
                        .filter(each ->
                                Names.isNamed(each.getAnnotationType().asElement(), "dev.casty.annotation.Durable"))
                        .flatMap(each -> each.getElementValues().values().stream())
                        .noneMatch(excluded -> excluded.toString().contains("\"" + field.getSimpleName() + "\""));
    }

    /** The codecs preserve {@code CASE_INSENSITIVE_ORDER} and the natural order of {@code BigDecimal}. */
    private static boolean losesOrdering(ClassIndex index, TreePath value) {
        if (!(value.getLeaf() instanceof NewClassTree
                && index.trees().getTypeMirror(value) instanceof DeclaredType type
                && isSorted(type))) {
            return false;
        }
        var comparator = Syntax.arguments(value).stream()
                .filter(each -> index.hasType(each, "java.util.Comparator") || Callbacks.isCallback(each))
                .map(index::resolve)
                .filter(each -> !Syntax.methodName(each).equals("naturalOrder"))
                .findFirst();
        return comparator.isPresent()
                ? index.element(comparator.get())
                        .filter(each -> each.getSimpleName().contentEquals("CASE_INSENSITIVE_ORDER"))
                        .isEmpty()
                : type.getTypeArguments().stream().limit(1).noneMatch(key -> Names.is(key, "java.math.BigDecimal"));
    }

    private static boolean mayBeSorted(ClassIndex index, TreePath value) {
        var resolved = index.resolve(value);
        if (resolved.getLeaf() instanceof NewClassTree) {
            return index.type(resolved).filter(LostOrderingCheck::isSorted).isPresent();
        }
        return !(resolved.getLeaf() instanceof LiteralTree)
                && !Syntax.methodName(resolved).equals("of");
    }

    private static boolean isSorted(TypeMirror type) {
        return Names.is(type, "java.util.SortedMap") || Names.is(type, "java.util.SortedSet");
    }
}
