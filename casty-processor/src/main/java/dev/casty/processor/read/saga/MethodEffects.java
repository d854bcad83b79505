package dev.casty.processor.read.saga;

import dev.casty.processor.read.call.OperationCalls;
import dev.casty.processor.read.element.NameScope;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;

/** The ways in which the body of one method takes effect, apart from the methods of its own class that it calls. */
final class MethodEffects {
    /**
     * A place that sends a message.
     *
     * @param receiver the expression of the ref; empty if it isn't visible
     * @param message the simple name of the message's class; empty if it isn't visible
     */
    record Send(SourceMember method, Tokens receiver, String message) {}

    private static final String[] DELIVERIES = {"deliverTo", "deliverToExisting", "deliverToUnion", "compensate"};

    /** The methods of a context that no rollback reverses. */
    private static final String[] IMMEDIATE = {"actor", "schedule", "tick", "pipeToSelf"};

    private final SourceMember method;
    private final Tokens body;
    private final NameScope scope;
    private final SagaSource source;
    private final List<VariableElement> injected;

    /** The names of the parameters and variables that hold a context. */
    private final Set<String> contexts = new HashSet<>();

    /** The names of the parameters and variables that hold a service. */
    private final Set<String> services = new HashSet<>();

    /** The same for any {@code @Provided} parameter's type, because a record of plain values can be a client too. */
    private final Set<String> dependencies = new HashSet<>();

    /** {@code injected} are the {@code @Provided} parameters of the constructor, and {@code provided} those of the step. */
    MethodEffects(
            SourceMember method, SagaSource source, List<VariableElement> injected, List<VariableElement> provided) {
        this.method = method;
        this.body = method.body();
        this.source = source;
        this.scope = source.scope();
        this.injected = injected;
        var code = method.tokens().simplified();
        IntStream.range(0, code.size())
                .filter(at -> code.isWord(at + 1) && scope.isContext(code.at(at)))
                .forEach(at -> contexts.add(code.at(at + 1)));
        for (var each : provided) {
            var type = each.asType().toString().replaceFirst("<.*", "").replaceFirst(".*[. ]", "");
            var names = code.indexesOf(type)
                    .filter(at -> code.isWord(at + 1))
                    .mapToObj(at -> code.at(at + 1))
                    .toList();
            dependencies.addAll(names);
            if (!InertCode.isValue(each.asType())) {
                services.addAll(names);
            }
        }
    }

    /** Returns whether it may make a call or a delivery, or emit an event, all of which are committed with the step. */
    boolean usesActors() {
        return words().anyMatch(at -> isCall(at) || isSelected(at, DELIVERIES)) || emits() || passesContext();
    }

    boolean emits() {
        return words().anyMatch(at -> isSelected(at, "emit") && isContext(at - 2));
    }

    /** Returns whether a context reaches code that can't be read. */
    boolean passesContext() {
        return words().anyMatch(at -> isContext(at) && !body.is(at + 1, ".", "::") && escapes(at));
    }

    boolean isCall(int at) {
        return isSelected(at, "call") && isContext(at - 2);
    }

    Stream<Send> calls() {
        return words().filter(this::isCall).mapToObj(at -> new Send(method, firstArgument(at), ""));
    }

    Stream<Send> deliveries() {
        return words().filter(at -> isSelected(at, DELIVERIES))
                .mapToObj(at -> new Send(method, firstArgument(at), createdMessage(body.after(at + 1))));
    }

    Stream<Send> asks() {
        return words().filter(this::isAsk).mapToObj(at -> new Send(method, target(at - 1), ""));
    }

    /** Returns the sends and asks whose outcome the method doesn't wait for. */
    Stream<Send> unawaited() {
        return words().filter(at -> (isSelected(at, "send") && !isDelivery(at - 2))
                        || (isSelected(at, "askAsync") && !body.is(body.after(at + 1) + 1, "join", "get")))
                .mapToObj(at -> new Send(method, target(at - 1), createdIn(at)));
    }

    boolean isAsk(int at) {
        return isSelected(at, "ask", "askAsync");
    }

    /** The asks of a transaction take effect together, so the transaction counts in their place. */
    boolean isSeparateRequest(int at) {
        return isAsk(at) ? !isAskInTransaction(at) : isSelected(at, "transaction") && asksInTransaction();
    }

    boolean asksInTransaction() {
        return words().anyMatch(this::isAskInTransaction);
    }

    private boolean isAskInTransaction(int at) {
        return isAsk(at) && body.is(at - 2, ")") && isSelected(enclosingBracket(at - 2) - 1, "within");
    }

    boolean usesRequestId() {
        return words().anyMatch(at -> isSelected(at, "once"));
    }

    private Tokens firstArgument(int callee) {
        var arguments = body.is(callee + 1, "(") ? body.inside(callee + 1) : Tokens.NONE;
        return arguments.slice(0, arguments.find(","));
    }

    /** Reads {@code Change} from {@code .send(new Account.Change(5))}. */
    private String createdMessage(int dot) {
        return body.is(dot + 1, "send") ? createdIn(dot + 1) : "";
    }

    private String createdIn(int callee) {
        var message = firstArgument(callee);
        return message.is(0, "new") ? message.at(message.find("(") - 1) : "";
    }

    /** Returns the expression before a dot, without a trailing {@code once(id)} or timeout. */
    private Tokens target(int dot) {
        int name = body.is(dot - 1, ")") ? enclosingBracket(dot - 1) - 1 : dot - 1;
        if (isSelected(name, "once", OperationCalls.TIMEOUT)) {
            return target(name - 1);
        }
        return body.slice(Math.max(0, body.is(name - 1, ".") ? name - 2 : name), dot);
    }

    /** Returns whether it asks or sends, neither of which waits for the commit. */
    boolean sendsDirectly() {
        return words().anyMatch(at -> isAsk(at) || (isSelected(at, "send") && !isDelivery(at - 2)));
    }

    /** Returns whether it may do anything that a rollback doesn't reverse. */
    boolean isExternal() {
        return sendsDirectly()
                || words().anyMatch(at ->
                        isContext(at) ? body.is(at + 1, ".", "::") && body.is(at + 2, IMMEDIATE) : leavesSaga(at));
    }

    /** Returns whether it calls only its own class's methods, those that address and message actors, and accessors. */
    boolean callsOnlyKnownMethods(Set<String> accessors) {
        return words().filter(at -> body.is(at + 1, "(") || body.is(at - 1, "::"))
                .allMatch(at -> {
                    if (SourceVersion.isKeyword(body.at(at))
                            || Character.isUpperCase(body.at(at).charAt(0))) {
                        return true; // a statement or a constructor
                    } else if (SagaSource.isOwnCall(body, at)) {
                        return source.hasMethod(body.at(at));
                    }
                    return isContext(at - 2)
                            || (body.is(at, "of") && body.at(at - 2).endsWith("Ref"))
                            || (body.is(at, "send") && isDelivery(at - 2))
                            || (accessors.contains(body.at(at)) && body.is(at + 2, ")"));
                });
    }

    /** Returns whether it names only harmless classes, fields and methods, and uses its context only for the commit. */
    boolean usesOnly(Predicate<Element> isHarmless) {
        return words().filter(this::startsName)
                .allMatch(at -> isContext(at)
                        ? !body.is(at + 1, ".", "::")
                                || body.is(at + 2, DELIVERIES)
                                || body.is(at + 2, "call", "emit", "refuse", "self")
                        : scope.resolve(body, at).stream()
                                .map(NameScope.Resolved::element)
                                .allMatch(isHarmless));
    }

    boolean isService(int at) {
        return (startsName(at) && services.contains(body.at(at)))
                || field(at)
                        .filter(each -> isInjected(each) && !InertCode.isValue(each.asType()))
                        .isPresent();
    }

    /** Returns whether it ignores the result of a service, or passes a service to code that can't be read. */
    boolean mayMakeRequest() {
        return words().anyMatch(at -> body.is(at + 1, ".")
                ? (isService(at) || dependencies.contains(body.at(at))) && isCallStatement(at)
                : isService(at) && escapes(at));
    }

    private boolean isCallStatement(int receiver) {
        int start = SagaSource.isOwnMember(body, receiver) ? receiver - 2 : receiver;
        return body.discardsValueAt(start) && body.is(receiver + 3, "(") && body.is(body.after(receiver + 3), ";");
    }

    Stream<VariableElement> injectedFields() {
        return words().boxed().flatMap(at -> field(at).stream()).filter(this::isInjected);
    }

    /** Returns whether it assigns a field, or uses a mutable one. */
    boolean changesField() {
        return words().anyMatch(at -> field(at)
                .filter(each -> !isInjected(each))
                .filter(each -> !InertCode.isValue(each.asType())
                        || body.at(at + 1).matches("[-+*/|&^]?=|\\+\\+|--")
                        || body.is(at - (SagaSource.isOwnMember(body, at) ? 3 : 1), "++", "--"))
                .isPresent());
    }

    private Optional<VariableElement> field(int at) {
        return Optional.of(at)
                .filter(this::startsName)
                .flatMap(name -> scope.resolve(body, name))
                .map(each -> each.element() instanceof VariableElement field ? field : null)
                .filter(each -> !each.getModifiers().contains(Modifier.STATIC));
    }

    /** A field that isn't named after its parameter is recognized by its type. */
    private boolean isInjected(VariableElement field) {
        var modifiers = field.getModifiers();
        boolean mayHoldService = (modifiers.contains(Modifier.FINAL) || modifiers.contains(Modifier.TRANSIENT))
                && !InertCode.isValue(field.asType());
        return injected.stream()
                .anyMatch(each -> each.getSimpleName().contentEquals(field.getSimpleName())
                        || (mayHoldService
                                && each.asType()
                                        .toString()
                                        .equals(field.asType().toString())));
    }

    private IntStream words() {
        return IntStream.range(0, body.size()).filter(body::isWord);
    }

    private boolean isSelected(int at, String... methods) {
        return body.is(at, methods) && (body.is(at - 1, "::") || (body.is(at - 1, ".") && body.is(at + 1, "(")));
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

    private boolean escapes(int argument) {
        int callee = enclosingBracket(argument) - 1;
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
                (field.getModifiers().contains(Modifier.TRANSIENT) || isInjected(field))
                        && !InertCode.isClock(field.asType());
            case ExecutableElement callee ->
                !(end == start + 1 && source.hasMethod(body.at(start)))
                        && !(callee.getEnclosingElement() instanceof TypeElement holder && InertCode.isInert(holder));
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
