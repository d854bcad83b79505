package dev.casty.processor.read.call;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.call.SourceType.Form;
import dev.casty.processor.read.call.SourceType.Other;
import dev.casty.processor.read.call.SourceType.Ref;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;

/**
 * Classifies the calls on refs in one member. Each method takes the index of the name of the method that is called.
 *
 * @param candidates the actors that a receiver of unknown type may stand for
 */
record RefCalls(SourceTypes types, MemberCode code, ExpressionTypes expressions, List<ActorMethods> candidates) {
    /** A call of an operation, or a method reference to one. */
    record OperationCall(ActorMethods actor, ExecutableElement operation, Form form) {}

    Optional<OperationCall> operationAt(int name) {
        return receiverOf(name)
                .filter(ref -> ref.form() != Form.STATIC || code.tokens().is(name - 1, "::"))
                .flatMap(ref -> operationOf(methodsOf(ref), name)
                        .map(each -> new OperationCall(methodsOf(ref), each, ref.form())));
    }

    /** Returns the form that a call such as {@code send()} or {@code ask(timeout)} selects for an operation. */
    Optional<Form> formAt(int name) {
        var tokens = code.tokens();
        if (!isFormName(name)) {
            return Optional.empty();
        }
        var arguments = code.arguments(name + 1);
        var form = tokens.is(name, "send") ? Form.ONE_WAY : tokens.is(name, "ask") ? Form.BLOCKING : Form.ASYNC;
        return receiverOf(name)
                .map(this::methodsOf)
                .filter(actor -> !actor.operations().isEmpty())
                .filter(actor -> arguments.isEmpty()
                        || (arguments.size() == 1 && form != Form.ONE_WAY && isTimeout(arguments.getFirst(), actor)))
                .map(actor -> form);
    }

    private boolean isFormName(int name) {
        return code.tokens().is(name, "send", "ask", "askAsync")
                && code.tokens().is(name + 1, "(");
    }

    /** An argument of unknown type is a message unless an operation follows. */
    private boolean isTimeout(MemberCode.Range argument, ActorMethods actor) {
        var type = expressions.of(argument);
        return type == Other.UNKNOWN
                ? operationOf(actor, argument.to() + 2).isPresent()
                : ActorMethods.is(type, ClassName.get(Duration.class));
    }

    /** Returns empty if the receiver is not a ref. */
    Optional<SourceType> resultOf(int name) {
        return receiverOf(name)
                .map(ref -> ref.form() == Form.STATIC ? ofFactory(ref.in(Form.BLOCKING), name) : result(ref, name));
    }

    private SourceType ofFactory(Ref ref, int name) {
        return switch (code.tokens().at(name)) {
            case "of" -> ref;
            case "find" -> types.generic(ClassName.get(Optional.class), ref);
            case "all" -> types.generic(ClassName.get(Stream.class), ref);
            default -> Other.UNKNOWN;
        };
    }

    private SourceType result(Ref ref, int name) {
        var tokens = code.tokens();
        var actor = methodsOf(ref);
        var arguments = code.arguments(name + 1);
        var form = formAt(name);
        if (form.isPresent()) {
            return ref.in(form.get());
        } else if (tokens.is(name, "once", "within")) {
            return ref;
        } else if (tokens.is(name, "ask", "askAsync") && !arguments.isEmpty()) {
            return returned(actor.replyTo(expressions.of(arguments.getFirst())), tokens.is(name, "askAsync"));
        }
        return operationOf(actor, name)
                .map(each -> returned(actor.replyOf(each), ref.form() == Form.ASYNC))
                .orElse(Other.PLAIN);
    }

    private SourceType returned(SourceType reply, boolean isAsync) {
        return isAsync ? types.generic(ClassName.get(CompletableFuture.class), reply) : reply;
    }

    private Optional<Ref> receiverOf(int name) {
        if (!code.tokens().is(name - 1, ".", "::")) {
            return Optional.empty();
        }
        var type = expressions.before(name - 1);
        if (type != Other.UNKNOWN) {
            return type instanceof Ref ref ? Optional.of(ref) : Optional.empty();
        }
        int operation = isFormName(name) ? code.tokens().after(name + 1) + 1 : name;
        return candidates.stream()
                .filter(each -> operationOf(each, operation).isPresent())
                .map(each -> new Ref(each.actor(), Form.BLOCKING))
                .findFirst();
    }

    private Optional<ExecutableElement> operationOf(ActorMethods actor, int name) {
        var tokens = code.tokens();
        return actor.operation(tokens.at(name))
                .filter(each -> tokens.is(name - 1, "::")
                        || (tokens.is(name - 1, ".")
                                && tokens.is(name + 1, "(")
                                && code.arguments(name + 1).size()
                                        == actor.arguments(each).size()));
    }

    private ActorMethods methodsOf(Ref ref) {
        return new ActorMethods(types, ref.actor());
    }
}
