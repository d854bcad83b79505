package dev.casty.processor.read.saga;

import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;

/** The ways in which the body of one method takes effect, apart from the methods of its own class that it calls. */
final class MethodEffects {
    private static final String[] DELIVERIES = {"deliverTo", "deliverToExisting", "deliverToUnion", "compensate"};

    /** The methods of a context that no rollback reverses. */
    private static final String[] IMMEDIATE = {"actor", "schedule", "tick", "pipeToSelf"};

    private final Tokens body;
    private final NameScope scope;
    private final SagaSource source;
    private final Set<String> injected;

    /** The names of the parameters and variables that hold a context. */
    private final Set<String> contexts = new HashSet<>();

    /** {@code injected} has the names of the constructor's {@code @Provided} parameters. */
    MethodEffects(SourceMember method, SagaSource source, Set<String> injected) {
        this.body = method.body();
        this.source = source;
        this.scope = source.scope();
        this.injected = injected;
        var code = method.tokens().simplified();
        IntStream.range(0, code.size())
                .filter(at -> code.isWord(at + 1) && scope.isContext(code.at(at)))
                .forEach(at -> contexts.add(code.at(at + 1)));
    }

    /** Returns whether it may make a call or a delivery, or emit an event, all of which are committed with the step. */
    boolean usesActors() {
        return words().anyMatch(at -> isSelected(at, DELIVERIES) || isContext(at) && mayUseActors(at));
    }

    boolean makesCalls() {
        return words().anyMatch(at -> isSelected(at, "call") && isContext(at - 2));
    }

    boolean makesDeliveries() {
        return words().anyMatch(at -> isSelected(at, DELIVERIES));
    }

    /** Returns whether it may do anything that a rollback doesn't reverse. */
    boolean isExternal() {
        return words().anyMatch(at -> isSelected(at, "ask", "askAsync")
                || isSelected(at, "send") && !isDelivery(at - 2)
                || (isContext(at) ? body.is(at + 1, ".", "::") && body.is(at + 2, IMMEDIATE) : leavesSaga(at)));
    }

    private IntStream words() {
        return IntStream.range(0, body.size()).filter(body::isWord);
    }

    private boolean isSelected(int at, String... methods) {
        return body.is(at, methods) && (body.is(at - 1, "::") || body.is(at - 1, ".") && body.is(at + 1, "("));
    }

    private boolean startsName(int at) {
        return body.isWord(at)
                && !SourceVersion.isKeyword(body.at(at))
                && (!body.is(at - 1, ".", "::") || SagaSource.isOwnMember(body, at));
    }

    private boolean isContext(int at) {
        return startsName(at)
                && (contexts.contains(body.at(at))
                        || scope.resolve(body, at)
                                .filter(each -> each.element() instanceof VariableElement field
                                        && scope.isContext(field.asType().toString()))
                                .isPresent());
    }

    private boolean mayUseActors(int context) {
        if (body.is(context + 1, ".", "::")) {
            return body.is(context + 2, "call", "emit");
        }
        int callee = enclosingBracket(context) - 1;
        boolean createsRef = body.is(callee - 1, ".") && body.at(callee - 2).endsWith("Ref");
        return !createsRef && !(startsName(callee) && source.hasMethod(body.at(callee)));
    }

    /** Returns whether the expression that ends at an index is the result of {@code deliverTo} or a similar method. */
    private boolean isDelivery(int last) {
        if (body.is(last, ")")) {
            return isSelected(enclosingBracket(last) - 1, DELIVERIES);
        }
        var assignments =
                body.indexesOf(body.at(last)).filter(at -> body.is(at + 1, "=")).toArray();
        return assignments.length == 1
                && isContext(assignments[0] + 2)
                && isSelected(assignments[0] + 4, DELIVERIES)
                && body.is(body.after(assignments[0] + 5), ";");
    }

    private int enclosingBracket(int index) {
        int open = index - 1;
        while (open >= 0 && !(body.is(open, "(", "{") && body.after(open) > index)) {
            open--;
        }
        return open;
    }

    /** Returns whether a name refers to a service, to shared state, or to code that can't be read. */
    private boolean leavesSaga(int at) {
        if (!startsName(at)) {
            return false;
        }
        return scope.resolve(body, at)
                .map(each -> leavesSaga(each.element(), at, each.end()))
                // A class that is yet to be generated can't be resolved.
                .orElseGet(() -> Character.isUpperCase(body.at(at).charAt(0))
                        && body.is(at + 1, ".", "::", "(")
                        && !body.at(at).endsWith("Ref"));
    }

    private boolean leavesSaga(Element element, int start, int end) {
        return switch (element) {
            case VariableElement field
            when field.getModifiers().contains(Modifier.STATIC) -> !InertCode.isConstant(field);
            case VariableElement field ->
                (field.getModifiers().contains(Modifier.TRANSIENT) || injected.contains(body.at(start)))
                        && !InertCode.isClock(field.asType());
            case ExecutableElement method ->
                !(end == start + 1 && source.hasMethod(body.at(start)))
                        && !(method.getEnclosingElement() instanceof TypeElement holder && InertCode.isInert(holder));
            case TypeElement type -> !InertCode.isInert(type) && isRun(start, end);
            default -> false;
        };
    }

    /** An object that is only created as an argument is a message, and not a client. */
    private boolean isRun(int start, int end) {
        if (body.is(start - 1, "new") && body.is(end, "(")) {
            return !body.is(start - 2, "(", ",") || !body.is(body.after(end), ")", ",");
        }
        return body.is(end, ".", "::") && !body.is(end + 1, "class");
    }
}
