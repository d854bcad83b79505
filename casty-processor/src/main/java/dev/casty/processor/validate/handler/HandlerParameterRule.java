package dev.casty.processor.validate.handler;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.declaration.MessageKind;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.ContextParameterCheck;
import dev.casty.processor.validate.rule.Rule;
import java.util.List;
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
        return switch (messages.size()) {
            case 0 -> Stream.of(none(handler, actor));
            case 1 -> noMessage(handler, actor, messages.get(0)).stream();
            default -> Stream.of(several(handler, actor, extra(messages, actor)));
        };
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
        var first = actor.protocol().messages().stream().findFirst();
        var example = first.map(each -> new TypeFormatter(handler.method().declaredIn()).code(each.type()))
                .orElse("SomeMessage");
        return violation
                .because("the type of a handler's parameter determines which message it handles")
                .help("add the message as a parameter, such as "
                        + handler.method().name() + "(" + example + " msg)");
    }

    /** Returns the parameter that is not in the closed protocol, or else the second: the message is usually first. */
    private static Parameter extra(List<Parameter> messages, ActorModel actor) {
        var protocol = actor.protocol();
        return messages.stream()
                .filter(each -> protocol.closed() && !protocol.contains(each.type()))
                .findFirst()
                .orElse(messages.get(1));
    }

    private static Violation several(Handler handler, ActorModel actor, Parameter extra) {
        var formatter = actor.formatter();
        var context = actor.contextClass().simpleName();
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
