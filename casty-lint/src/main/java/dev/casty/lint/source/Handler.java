package dev.casty.lint.source;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.Element;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * The syntax trees of a handler, which is a method with {@code @On}.
 *
 * @param message the type of the messages that it handles, which for an operation is the generated record
 * @param inputs the parameters that come from the sender: the message if the method takes it, or the arguments
 */
public record Handler(TreePath method, TypeMirror message, List<TreePath> inputs, Optional<Operation> operation) {
    private static final List<String> CALLED_BY_RUNTIME =
            List.of("On", "OnResult", "OnStart", "OnStop", "PreRestart", "PostRestart", "OnChildFailure");

    /** Returns the handlers that an actor or behavior declares. */
    public static List<Handler> in(ClassIndex index, TreePath actor) {
        return ActorClasses.ownCode(index.trees(), actor).stream()
                .flatMap(each -> of(index, each).stream())
                .toList();
    }

    /** Returns the handler that a tree declares, if any. */
    public static Optional<Handler> of(ClassIndex index, TreePath method) {
        if (!(method.getLeaf() instanceof MethodTree tree && index.isMethodWith(method, "On"))) {
            return Optional.empty();
        }
        var inputs = tree.getParameters().stream()
                .map(each -> new TreePath(method, each))
                .filter(each -> index.element(each).filter(Handler::isInput).isPresent())
                .toList();
        var types = inputs.stream()
                .map(each -> index.trees().getElement(each).asType())
                .toList();
        var named = namedMessage(index.trees().getElement(method));
        var operation = named.isPresent() ? Optional.<Operation>empty() : operationOf(index, method, types);
        return operation
                .map(each -> each.message().asType())
                .or(() -> types.stream().findFirst())
                .or(() -> named)
                .map(message -> new Handler(method, message, inputs, operation));
    }

    private static boolean isInput(Element parameter) {
        return !Names.is(parameter.asType(), Names.CONTEXT) && !Names.is(parameter.asType(), Names.REPLY_TO);
    }

    private static Optional<TypeMirror> namedMessage(Element method) {
        return Names.annotationValue(method, "On", "value")
                .filter(each -> each instanceof TypeMirror type && type.getKind() != TypeKind.VOID)
                .map(TypeMirror.class::cast);
    }

    /** The ref decides, because a method that overrides an inherited handler of a message is no operation. */
    private static Optional<Operation> operationOf(ClassIndex index, TreePath method, List<TypeMirror> arguments) {
        return ActorClasses.enclosingActor(index.trees(), method)
                .filter(actor ->
                        Names.annotationValue(actor, "Actor", "methods").equals(Optional.of(true)))
                .flatMap(actor -> RefClass.ofActor(index.elements(), actor))
                .flatMap(ref -> ref.operation(((MethodTree) method.getLeaf()).getName(), arguments));
    }

    /** Returns whether a method is a message handler, a result handler or a lifecycle hook. */
    public static boolean isCalledByRuntime(Element method) {
        return Names.hasAny(method, CALLED_BY_RUNTIME);
    }

    public MethodTree tree() {
        return (MethodTree) method.getLeaf();
    }

    /** Returns the parameter that takes the message. An operation has none, and {@code @On(X.class)} needs none. */
    public Optional<TreePath> parameter() {
        return operation.isPresent() ? Optional.empty() : inputs.stream().findFirst();
    }

    /** Returns the names of the operations' records that bypass this handler, because its class has one for them. */
    public Set<String> bypassingOperations(ClassIndex index) {
        var owner = method.getParentPath();
        return ((ClassTree) owner.getLeaf())
                .getMembers().stream()
                        .filter(each -> each != method.getLeaf())
                        .flatMap(each -> of(index, new TreePath(owner, each)).stream())
                        .map(Handler::message)
                        .filter(each ->
                                Operation.ofMessage(index.elements(), each).isPresent())
                        .map(Names::of)
                        .collect(Collectors.toSet());
    }

    /** Returns the name for a diagnostic. */
    public String label() {
        return operation.map(Operation::label).orElseGet(() -> tree().getName().toString());
    }
}
