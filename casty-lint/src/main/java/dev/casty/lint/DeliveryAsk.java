package dev.casty.lint;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Name;

/** Warns about {@code ask} and {@code askAsync} on a ref from {@code deliverTo}, where they always throw. */
final class DeliveryAsk implements Check {
    private static final String CODE = "CASTY-0606";
    private static final Set<String> ASKS = Set.of("ask", "askAsync");

    @Override
    public void check(Trees trees, TreePath actor, Warnings warnings) {
        new Scanner(trees, actor, warnings).scan();
    }

    private static final class Scanner extends OwnCode {
        private final Warnings warnings;
        /** The local variables that are initialized with a ref from {@code deliverTo} and never reassigned. */
        private final Set<Element> deliveryRefs = new HashSet<>();

        Scanner(Trees trees, TreePath actor, Warnings warnings) {
            super(trees, actor);
            this.warnings = warnings;
        }

        @Override
        public Void visitVariable(VariableTree variable, Void any) {
            var element = trees.getElement(getCurrentPath());
            if (element != null
                    && element.getKind() == ElementKind.LOCAL_VARIABLE
                    && variable.getInitializer() != null
                    && isDeliveryRef(variable.getInitializer())
                    && !Assignments.in(trees, actor).contains(element)) {
                deliveryRefs.add(element);
            }
            return super.visitVariable(variable, null);
        }

        @Override
        public Void visitMemberSelect(MemberSelectTree select, Void any) {
            check(select.getExpression(), select.getIdentifier());
            return super.visitMemberSelect(select, null);
        }

        @Override
        public Void visitMemberReference(MemberReferenceTree reference, Void any) {
            check(reference.getQualifierExpression(), reference.getName());
            return super.visitMemberReference(reference, null);
        }

        private void check(Tree receiver, Name method) {
            if (ASKS.contains(method.toString()) && isDeliveryRef(receiver)) {
                warnings.print(
                        CODE,
                        getCurrentPath(),
                        method + "(...) always throws on a ref from deliverTo, which only supports send",
                        List.of(
                                "use send(...) and handle the reply as a message,",
                                "or call " + method + "(...) without deliverTo if the request may be lost"));
            }
        }

        private boolean isDeliveryRef(Tree expression) {
            var path = new TreePath(getCurrentPath(), expression);
            return switch (expression) {
                case ParenthesizedTree parenthesized -> isDeliveryRef(parenthesized.getExpression());
                case MethodInvocationTree call -> Names.isDeliverTo(trees.getElement(path));
                case IdentifierTree variable -> deliveryRefs.contains(trees.getElement(path));
                default -> false;
            };
        }
    }
}
