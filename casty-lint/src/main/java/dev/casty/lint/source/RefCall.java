package dev.casty.lint.source;

import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreePath;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.lang.model.element.Element;

/**
 * A call or method reference that sends something to an actor: a message, as in {@code cart.ask(new Total())}, or an
 * operation, as in {@code cart.total()} and {@code cart.send().add("tea")}.
 *
 * @param ref the expression for the actor, without selectors such as {@code send()} and {@code once(id)}. If the
 *     selector was applied elsewhere, this is the expression for its result
 */
public record RefCall(TreePath tree, Form form, TreePath ref, Optional<Operation> operation) {
    /** How the caller gets the reply. */
    public enum Form {
        SEND,
        ASK,
        ASK_ASYNC
    }

    private static final Map<String, Form> MESSAGE_METHODS =
            Map.of("send", Form.SEND, "ask", Form.ASK, "askAsync", Form.ASK_ASYNC);

    /** Returns what a tree sends, if anything. */
    public static Optional<RefCall> of(ClassIndex index, TreePath tree) {
        return Syntax.receiver(tree)
                .filter(_ -> !isSelector(index, tree))
                .flatMap(receiver -> ofOperation(index, tree, receiver).or(() -> ofMessage(index, tree, receiver)));
    }

    /** Returns whether a tree calls an operation, in any form. */
    public static boolean isOperation(ClassIndex index, TreePath tree) {
        return of(index, tree).flatMap(RefCall::operation).isPresent();
    }

    /** Returns whether a tree only selects how to call an operation, as {@code send()} and {@code once(id)} do. */
    public static boolean isSelector(ClassIndex index, TreePath tree) {
        return !Syntax.methodName(tree).isEmpty()
                && index.element(tree).filter(RefClass::isSelector).isPresent();
    }

    private static Optional<RefCall> ofOperation(ClassIndex index, TreePath tree, TreePath receiver) {
        return index.element(tree)
                .flatMap(method -> RefClass.operationOf(method)
                        .map(each -> new RefCall(tree, formOf(method), refBehind(index, receiver), Optional.of(each))));
    }

    /** The name of an inner class gets underscores if it would hide another class. */
    private static Form formOf(Element operation) {
        var owner = Objects.requireNonNull(operation.getEnclosingElement());
        return switch (owner.getSimpleName().toString().replaceFirst("_+$", "")) {
            case "OneWay" -> Form.SEND;
            case "Async", "AsyncOnce" -> Form.ASK_ASYNC;
            default -> Form.ASK;
        };
    }

    /** {@code once} and {@code within} count only for an actor with operations. */
    private static Optional<RefCall> ofMessage(ClassIndex index, TreePath tree, TreePath receiver) {
        return Optional.ofNullable(MESSAGE_METHODS.get(Syntax.methodName(tree)))
                .filter(_ -> index.hasType(receiver, Names.REF)
                        || index.element(tree)
                                .flatMap(RefClass::withOperationsAround)
                                .isPresent())
                .map(form -> new RefCall(tree, form, refBehind(index, receiver), Optional.empty()));
    }

    private static TreePath refBehind(ClassIndex index, TreePath receiver) {
        var seen = new HashSet<>();
        var ref = receiver;
        while (seen.add(ref.getLeaf())) {
            ref = Optional.of(index.resolve(ref))
                    .filter(each -> each.getLeaf() instanceof MethodInvocationTree && isSelector(index, each))
                    .flatMap(Syntax::receiver)
                    .orElse(ref);
        }
        return ref;
    }

    /** Returns the expressions that are sent: the message, or each argument of the operation. */
    public List<TreePath> payload() {
        var arguments = Syntax.arguments(tree);
        return operation.isPresent() ? arguments : arguments.stream().limit(1).toList();
    }

    /** Returns the receiver's ref class, if it is that of an actor with operations. */
    public Optional<RefClass> refWithOperations(ClassIndex index) {
        return index.element(tree).flatMap(RefClass::withOperationsAround);
    }

    /** Returns the ref as it is written, for a help text. */
    public String refText(ClassIndex index) {
        var text = ref.getLeaf().toString();
        return index.hasType(ref, Names.REF) && !isUnbound(index) && !text.contains("\n") ? text : "ref";
    }

    /** Returns whether this is a method reference such as {@code CartRef::add}, which takes the ref as an argument. */
    public boolean isUnbound(ClassIndex index) {
        return index.element(ref).filter(each -> each.getKind().isClass()).isPresent();
    }
}
