package dev.casty.lint;

import com.sun.source.tree.MemberSelectTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Classes;
import dev.casty.lint.source.ExpectedFailures;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Operation;
import dev.casty.lint.source.RefClass;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeMirror;

/** Warns about {@code ref.as(X.class)} on a generated ref whose actor doesn't accept every {@code X}. */
record NarrowingCheck(Classes classes) implements CallCheck {
    private static final String CODE = "CASTY-0618";

    @Override
    public void check(ClassIndex index, TreePath call, Warnings warnings) {
        var trees = index.trees();
        if (!Syntax.methodName(call).equals("as")
                || !(trees.getElement(call) instanceof ExecutableElement method)
                || !Names.isMemberOf(method, Names.REF)) {
            return;
        }
        Syntax.receiver(call)
                .map(trees::getTypeMirror)
                .flatMap(RefClass::of)
                .ifPresent(ref -> classLiteral(trees, call)
                        .filter(type -> rejects(ref, type)
                                && !ExpectedFailures.mayExpect(trees, call, ExpectedFailures.ILLEGAL_ARGUMENT))
                        .ifPresent(type -> print(call, ref, type, warnings)));
    }

    private static Optional<TypeMirror> classLiteral(Trees trees, TreePath call) {
        var arguments = Syntax.arguments(call);
        return arguments.size() == 1
                        && arguments.getFirst().getLeaf() instanceof MemberSelectTree select
                        && select.getIdentifier().contentEquals("class")
                ? Optional.ofNullable(trees.getTypeMirror(new TreePath(arguments.getFirst(), select.getExpression())))
                : Optional.empty();
    }

    /** An actor whose ref has no messages already has a compile error. */
    private boolean rejects(RefClass ref, TypeMirror type) {
        var accepted = ref.acceptedTypes();
        return !accepted.isEmpty() && accepted.stream().noneMatch(each -> classes.isSubclass(type, each));
    }

    private void print(TreePath call, RefClass ref, TypeMirror type, Warnings warnings) {
        var name = ref.element().getSimpleName().toString();
        var operation = Operation.ofMessage(classes.elements(), type);
        var rejected = operation.map(each -> "calls of " + each.label()).orElse("every " + classes.label(type));
        var message = operation.map(Operation::messageName).orElse(classes.label(type));
        warnings.print(
                CODE,
                call,
                "as(...) throws, because " + name + " does not accept " + rejected,
                ref.hasOperations()
                        ? List.of(
                                "pass a record of " + name.replaceFirst("Ref$", "Op")
                                        + " or one of the actor's message classes,",
                                "or add a handler with @On(" + message + ".class) to the actor")
                        : List.of(
                                "pass one of the actor's message classes, or a sealed type whose subtypes it all"
                                        + " accepts,",
                                "or add a handler for " + message + " to the actor"));
    }
}
