package dev.casty.lint;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/**
 * Warns about {@code deliverTo} on the context of an actor that is not {@code @Durable}, where it always throws. A
 * helper method that takes a plain {@code ActorContext} is not reported, because a durable actor may be its caller.
 */
final class NonDurableDelivery implements Check {
    private static final String CODE = "CASTY-0607";
    private static final String ANNOTATIONS = "dev.casty.annotation.";

    /** The annotations of the methods to which the runtime passes the actor's own context. */
    private static final List<String> CALLBACKS =
            List.of("On", "OnStart", "OnStop", "PreRestart", "PostRestart", "OnChildFailure");

    @Override
    public void check(Trees trees, TreePath actor, Warnings warnings) {
        enclosingActor(trees, actor)
                .filter(each -> !Names.isAnnotated(each, ANNOTATIONS + "Durable"))
                .ifPresent(each -> new Scanner(trees, actor, each, warnings).scan());
    }

    private static Optional<TypeElement> enclosingActor(Trees trees, TreePath type) {
        for (var each = type; each != null; each = each.getParentPath()) {
            if (each.getLeaf() instanceof ClassTree
                    && trees.getElement(each) instanceof TypeElement element
                    && Names.isAnnotated(element, ANNOTATIONS + "Actor")) {
                return Optional.of(element);
            }
        }
        return Optional.empty();
    }

    private static final class Scanner extends OwnCode {
        private final TypeElement actorClass;
        private final Warnings warnings;

        Scanner(Trees trees, TreePath code, TypeElement actorClass, Warnings warnings) {
            super(trees, code);
            this.actorClass = actorClass;
            this.warnings = warnings;
        }

        @Override
        public Void visitMemberSelect(MemberSelectTree select, Void any) {
            check(select.getExpression());
            return super.visitMemberSelect(select, null);
        }

        @Override
        public Void visitMemberReference(MemberReferenceTree reference, Void any) {
            check(reference.getQualifierExpression());
            return super.visitMemberReference(reference, null);
        }

        private void check(Tree receiver) {
            if (Names.isDeliverTo(trees.getElement(getCurrentPath()))
                    && isOwnContext(new TreePath(getCurrentPath(), receiver))) {
                var name = actorClass.getSimpleName();
                warnings.print(
                        CODE,
                        getCurrentPath(),
                        "deliverTo(...) always throws in " + name + ", which is not @Durable",
                        List.of(
                                "annotate " + name + " with @Durable so that pending deliveries are persisted,",
                                "or send without deliverTo if the message may be lost"));
            }
        }

        private boolean isOwnContext(TreePath context) {
            if (trees.getTypeMirror(context) instanceof DeclaredType type
                    && Names.isNamed(type.asElement(), ActorRefs.contextOf(actorClass))) {
                return true;
            }
            var variable = trees.getElement(context);
            return variable != null
                    && variable.getKind() == ElementKind.PARAMETER
                    && variable.getEnclosingElement() instanceof ExecutableElement method
                    && method.getParameters().contains(variable)
                    && isCallback(method);
        }

        /** An abstract behavior is excluded, because it may be the base class of a durable actor's behavior. */
        private boolean isCallback(Element method) {
            var owner = trees.getElement(actor);
            return owner != null
                    && owner.equals(method.getEnclosingElement())
                    && !owner.getModifiers().contains(Modifier.ABSTRACT)
                    && CALLBACKS.stream().anyMatch(each -> Names.isAnnotated(method, ANNOTATIONS + each));
        }
    }
}
