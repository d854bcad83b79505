package dev.casty.lint;

import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.ExpectedFailures;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.RefCall;
import dev.casty.lint.source.RefClass;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/** Warns about a selector such as {@code cart.send()} whose result is discarded, so that nothing is sent. */
final class MissingOperationCheck implements CallCheck {
    private static final String CODE = "CASTY-0621";

    @Override
    public void check(ClassIndex index, TreePath call, Warnings warnings) {
        if (!RefCall.isSelector(index, call)
                || !isDiscarded(index, call)
                || mayBeOnMock(index, call)
                || mayTestArgument(index, call)) {
            return;
        }
        var method = (ExecutableElement) index.trees().getElement(call);
        var selector = method.getSimpleName() + (method.getParameters().isEmpty() ? "()" : "(...)");
        var example =
                ElementFilter.methodsIn(((DeclaredType) method.getReturnType())
                                .asElement()
                                .getEnclosedElements())
                        .stream()
                        .flatMap(each -> RefClass.operationOf(each).stream())
                        .findFirst()
                        .map(each -> ", such as " + selector + "." + each.call())
                        .orElse("");
        warnings.print(
                CODE,
                call,
                selector + " sends nothing, because no operation is called on its result",
                List.of("call an operation on it" + example));
    }

    private static boolean isDiscarded(ClassIndex index, TreePath call) {
        if (call.getLeaf() instanceof MemberReferenceTree) {
            return returnsVoid(index, call);
        }
        var user = Syntax.parent(call);
        return switch (user.getLeaf()) {
            case ExpressionStatementTree _ -> true;
            case LambdaExpressionTree _ -> returnsVoid(index, user);
            case VariableTree _ ->
                index.element(user)
                        .filter(each -> each.getKind() == ElementKind.LOCAL_VARIABLE
                                && index.uses(each).isEmpty())
                        .isPresent();
            default -> false;
        };
    }

    private static boolean returnsVoid(ClassIndex index, TreePath function) {
        return index.trees().getTypeMirror(function) instanceof DeclaredType type
                && type.asElement() instanceof TypeElement element
                && ElementFilter.methodsIn(index.elements().getAllMembers(element)).stream()
                        .anyMatch(each -> each.getModifiers().contains(Modifier.ABSTRACT)
                                && each.getReturnType().getKind() == TypeKind.VOID);
    }

    /** A generic method of another library may work like Mockito's {@code verify(cart).send()}. */
    private static boolean mayBeOnMock(ClassIndex index, TreePath call) {
        return Syntax.receiver(call)
                .flatMap(index::element)
                .filter(each -> each instanceof ExecutableElement method
                        && method.getReturnType().getKind() == TypeKind.TYPEVAR
                        && !Names.ofOwner(method).matches("(java|dev\\.casty)\\..*"))
                .isPresent();
    }

    /** A selector rejects an invalid timeout or id. */
    private static boolean mayTestArgument(ClassIndex index, TreePath call) {
        return !Syntax.arguments(call).isEmpty()
                && Stream.of(ExpectedFailures.ILLEGAL_ARGUMENT, "java.lang.NullPointerException")
                        .anyMatch(each -> ExpectedFailures.mayExpect(index.trees(), call, each));
    }
}
