package dev.casty.lint;

import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.ExpectedFailures;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.RefClass;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.Elements;

/** Warns about {@code durable(true)} and replicas in a chain that starts with the spec of a non-durable actor. */
record NonDurableSpecCheck(Elements elements) implements CallCheck {
    private static final String CODE = "CASTY-0619";
    private static final String SPEC = "dev.casty.ActorSpec";
    private static final String SCOPE = "dev.casty.cluster.ClusterScope";

    @Override
    public void check(ClassIndex index, TreePath call, Warnings warnings) {
        var trees = index.trees();
        if (!Syntax.methodName(call).equals("spec")
                || !(trees.getElement(call) instanceof ExecutableElement factory)
                || !(factory.getEnclosingElement() instanceof TypeElement owner)) {
            return;
        }
        var options = chainedTo(trees, call);
        var persistence = options.stream().filter(each -> turnsPersistenceOn(trees, each));
        Stream.concat(persistence, replicatedScope(trees, options).stream())
                .findFirst()
                .filter(option -> !ExpectedFailures.mayExpect(trees, option, ExpectedFailures.ILLEGAL_ARGUMENT))
                .ifPresent(option -> RefClass.of(owner.asType())
                        .flatMap(ref -> ref.actor(elements))
                        .filter(actor -> !Names.isAnnotated(actor, "Durable"))
                        .ifPresent(actor -> print(option, actor, warnings)));
    }

    /** Returns the calls of {@code ActorSpec}'s methods that follow a call, for as long as they return a spec. */
    private static List<TreePath> chainedTo(Trees trees, TreePath spec) {
        return Stream.iterate(Syntax.callOn(spec), Optional::isPresent, each -> each.flatMap(Syntax::callOn))
                .flatMap(Optional::stream)
                .takeWhile(each -> each.getLeaf() instanceof MethodInvocationTree
                        && trees.getElement(each) instanceof ExecutableElement method
                        && Names.isMemberOf(method, SPEC)
                        && Names.is(method.getReturnType(), SPEC))
                .toList();
    }

    private static boolean turnsPersistenceOn(Trees trees, TreePath option) {
        return Syntax.methodName(option).equals("durable")
                && constantArgument(trees, option).filter(Boolean.TRUE::equals).isPresent();
    }

    /** A scope replaces the previous one, and is validated only when the actor is spawned. */
    private static Optional<TreePath> replicatedScope(Trees trees, List<TreePath> options) {
        return options.reversed().stream()
                .filter(each -> Syntax.methodName(each).equals("scope"))
                .findFirst()
                .filter(each -> Syntax.arguments(each).stream().anyMatch(scope -> isReplicated(trees, scope)))
                .filter(_ -> isSpawn(trees, Syntax.parent(options.getLast())));
    }

    private static boolean isSpawn(Trees trees, TreePath call) {
        return Syntax.methodName(call).equals("actor")
                && trees.getElement(call) instanceof ExecutableElement method
                && Names.ofOwner(method).startsWith("dev.casty.");
    }

    private static boolean isReplicated(Trees trees, TreePath scope) {
        if (!(trees.getElement(scope) instanceof ExecutableElement method) || !Names.isMemberOf(method, SCOPE)) {
            return false;
        }
        return Syntax.methodName(scope).equals("replicas")
                ? constantArgument(trees, scope)
                        .filter(each -> each instanceof Integer count && count > 1)
                        .isPresent()
                : Syntax.receiver(scope)
                        .filter(each -> isReplicated(trees, each))
                        .isPresent();
    }

    private static Optional<Object> constantArgument(Trees trees, TreePath call) {
        return Syntax.arguments(call).stream().findFirst().flatMap(argument -> {
            if (argument.getLeaf() instanceof LiteralTree literal) {
                return Optional.ofNullable(literal.getValue());
            }
            return trees.getElement(argument) instanceof VariableElement variable
                    ? Optional.ofNullable(variable.getConstantValue())
                    : Optional.empty();
        });
    }

    private static void print(TreePath option, TypeElement actor, Warnings warnings) {
        var name = actor.getSimpleName();
        boolean isScope = Syntax.methodName(option).equals("scope");
        warnings.print(
                CODE,
                option,
                (isScope ? "spawning with replicas" : "durable(true)") + " throws, because " + name
                        + " is not @Durable",
                List.of(
                        "annotate " + name + " with @Durable,",
                        isScope
                                ? "or use ClusterScope.cluster() if the actor may lose its state in a failover"
                                : "or remove durable(true) if the actor may lose its state"));
    }
}
