package dev.casty.lint;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.CustomCodecs;
import dev.casty.lint.source.Operation;
import dev.casty.lint.source.Records;
import dev.casty.lint.source.RefCall;
import dev.casty.lint.source.RefClass;
import dev.casty.lint.source.Syntax;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/** Follows a value through local variables, records and containers to the place where a durable actor stores it. */
record ValueStores(Elements elements, ClassIndex index, PersistedFields persisted) {
    /** The methods of a generated context that store their message. */
    private static final Set<String> STORING_METHODS = Set.of("call", "remind", "remindEvery");
    /** The methods of the JDK's collections that keep their argument. */
    private static final Set<String> INSERTIONS =
            Set.of("add", "addFirst", "addLast", "offer", "push", "put", "putIfAbsent", "set");

    private static final Set<String> CONTAINERS =
            Set.of("java.util.List", "java.util.Map", "java.util.Optional", "java.util.Set");

    /** Returns a description of that place, or empty if the value is not known to be stored. */
    Optional<String> storeOf(TreePath value) {
        var user = Syntax.parent(value);
        return switch (user.getLeaf()) {
            case VariableTree _ -> storeInField(user).or(() -> storeOfVariable(user));
            case AssignmentTree assignment
            when Syntax.isChild(value, assignment.getExpression()) ->
                storeInField(Syntax.child(user, assignment.getVariable()));
            case NewClassTree _ when isPlainRecord(user) -> storeOf(user);
            case MethodInvocationTree _ -> storeByCall(user);
            default -> Optional.empty();
        };
    }

    /** An erroneous initializer can mention its own variable, which must not be followed again. */
    private Optional<String> storeOfVariable(TreePath declaration) {
        return index.element(declaration).stream()
                .filter(each -> each.getKind() == ElementKind.LOCAL_VARIABLE
                        && index.values(each).size() == 1)
                .flatMap(each -> index.uses(each).stream())
                .filter(use -> Syntax.ancestors(use).noneMatch(each -> each.getLeaf() == declaration.getLeaf()))
                .flatMap(use -> storeOf(use).stream())
                .findFirst();
    }

    private boolean isPlainRecord(TreePath creation) {
        return index.element(creation)
                .filter(each -> Records.isImplicit(elements, each)
                        && each.getEnclosingElement() instanceof TypeElement type
                        && !CustomCodecs.mayApplyTo(type))
                .isPresent();
    }

    private Optional<String> storeByCall(TreePath call) {
        var sent = RefCall.of(index, call);
        if (sent.isPresent()) {
            return sent.flatMap(this::storeByDelivery);
        }
        var method = Syntax.methodName(call);
        if (method.equals("of") && CONTAINERS.stream().anyMatch(each -> index.isMemberOf(call, each))) {
            return storeOf(call);
        }
        if (STORING_METHODS.contains(method) && index.isContextCall(call, method)) {
            return method.equals("call")
                    ? Optional.of("a pending call")
                            .filter(_ -> !hasCustomCodec(Syntax.arguments(call).getFirst()))
                    : Optional.of("a reminder");
        }
        boolean isInsertion = INSERTIONS.contains(method)
                && (index.isMemberOf(call, "java.util.Collection") || index.isMemberOf(call, "java.util.Map"));
        return isInsertion ? Syntax.receiver(call).flatMap(this::storeInField) : Optional.empty();
    }

    private Optional<String> storeByDelivery(RefCall call) {
        boolean isStored = call.form() == RefCall.Form.SEND
                && index.isDeliveryRef(call.ref())
                && call.operation()
                        .map(Operation::message)
                        .filter(CustomCodecs::mayApplyTo)
                        .isEmpty()
                && !call.refWithOperations(index).map(this::hasCustomCodec).orElseGet(() -> hasCustomCodec(call.ref()));
        return isStored ? Optional.of("a pending delivery") : Optional.empty();
    }

    /** A message is serialized with its receiver's codecs. */
    private boolean hasCustomCodec(TreePath ref) {
        return index.type(ref)
                .flatMap(RefClass::of)
                .filter(this::hasCustomCodec)
                .isPresent();
    }

    private boolean hasCustomCodec(RefClass ref) {
        return ref.actor(elements).filter(CustomCodecs::mayApplyTo).isPresent();
    }

    private Optional<String> storeInField(TreePath use) {
        return index.element(use)
                .filter(field -> persisted.keeps(field, use) && !CustomCodecs.mayApplyTo(field))
                .map(field -> "the durable field " + field.getSimpleName());
    }
}
