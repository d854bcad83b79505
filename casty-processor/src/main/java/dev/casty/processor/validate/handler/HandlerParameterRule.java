package dev.casty.processor.validate.handler;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.declaration.MessageKind;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.ContextParameterCheck;
import dev.casty.processor.validate.rule.Rule;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that each handler takes exactly one message, and optionally the actor's context and a {@code ReplyTo}.
 * {@link HandlerModifierRule} reports a message whose type is a type parameter.
 */
public final class HandlerParameterRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.allHandlers()
                .flatMap(handler ->
                        Stream.concat(messages(handler, actor), ContextParameterCheck.check(handler.method(), actor)));
    }

    private static Stream<Violation> messages(Handler handler, ActorModel actor) {
        var messages = handler.messages();
        var violations = switch (messages.size()) {
            case 0 -> Stream.of(none(handler, actor));
            case 1 -> noMessage(handler, actor, messages.get(0)).stream();
            default -> Stream.of(several(handler, actor, extra(handler, actor)));
        };
        if (actor.operations().usesMethods() && handler.method().inherited() && handler.omitted() == null) {
            return violations.map(each -> each.orHelp("remove its @On, and call it from an operation of "
                    + actor.label() + ", because an inherited method is never an operation"));
        }
        return violations.map(
                each -> mayMeanOperation(handler, actor) ? withOperationHelp(each, handler, actor) : each);
    }

    /** A closed protocol shows that the class is meant to have messages, unless the method takes nothing at all. */
    private static boolean mayMeanOperation(Handler handler, ActorModel actor) {
        return !actor.operations().usesMethods()
                && !handler.method().inherited()
                && handler.omitted() == null
                && (!actor.protocol().closed() || handler.messages().isEmpty());
    }

    private static Violation withOperationHelp(Violation violation, Handler handler, ActorModel actor) {
        var call = handler.method().name()
                + handler.messages().stream().map(Parameter::name).collect(Collectors.joining(", ", "(", ")"));
        return violation.orHelp(
                "declare @Actor(methods = true) on " + actor.label() + ", so that callers write ref." + call);
    }

    private static List<Violation> noMessage(Handler handler, ActorModel actor, Parameter message) {
        boolean open =
                message.kind() == MessageKind.INTERFACE && !actor.protocol().closed();
        boolean none = !message.kind().isMessage()
                && (message.kind() != MessageKind.OTHER
                        || handler.method().typeParameters().isEmpty());
        var label = actor.formatter().label(message.type());
        return open || none ? List.of(InvalidMessageError.of(message.kind(), label, message.origin())) : List.of();
    }

    private static Violation none(Handler handler, ActorModel actor) {
        var violation = Violation.about(Code.NO_MESSAGE, handler.method(), "has no message parameter");
        var first = actor.protocol().messages().stream()
                .filter(each -> each.operation() == null)
                .findFirst();
        var example = first.map(each -> new TypeFormatter(handler.method().declaredIn()).code(each.type()))
                .orElse("SomeMessage");
        return violation
                .because("the type of a handler's parameter determines which message it handles")
                .help("add the message as a parameter, such as "
                        + handler.method().name() + "(" + example + " msg)");
    }

    /** Returns the parameter that is not in the closed protocol, or else the second: the message is usually first. */
    private static Parameter extra(Handler handler, ActorModel actor) {
        var protocol = actor.protocol();
        var messages = handler.messages();
        return messages.stream()
                .filter(each -> handler.omitted() == null && protocol.closed() && !protocol.contains(each.type()))
                .findFirst()
                .orElse(messages.get(1));
    }

    private static Violation several(Handler handler, ActorModel actor, Parameter extra) {
        var formatter = actor.formatter();
        var context = actor.contextClass().simpleName();
        var omitted = handler.omitted();
        if (omitted != null) {
            return Violation.of(
                            Code.SEVERAL_MESSAGES,
                            extra.origin(),
                            handler.method().label() + " takes " + formatter.label(extra.type()) + " " + extra.name()
                                    + ", but its @On names " + formatter.label(TypeNames.erased(omitted.type())))
                    .because("such a handler may take that message, " + context + " and a ReplyTo<R>")
                    .help("change the type of " + extra.name() + " to " + formatter.label(omitted.type())
                            + ", or remove it");
        }
        return Violation.of(
                        Code.SEVERAL_MESSAGES,
                        extra.origin(),
                        handler.method().label() + " takes " + formatter.label(extra.type()) + " " + extra.name()
                                + " in addition to its message, but Casty has no value to pass for it")
                .because("a handler takes one message, and optionally " + context + " and a ReplyTo<R>")
                .help("make " + extra.name() + " part of the message, or a field of " + actor.label()
                        + " that its constructor sets");
    }
}
