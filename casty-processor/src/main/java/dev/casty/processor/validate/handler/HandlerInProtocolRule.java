package dev.casty.processor.validate.handler;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.DidYouMean;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/**
 * Checks that each handler's message belongs to the actor's closed protocol. {@link HandlerParameterRule} reports types
 * that can't be messages at all.
 */
public final class HandlerInProtocolRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        if (!actor.protocol().closed()) {
            return Stream.empty();
        }
        return actor.allHandlers()
                .filter(HandlerInProtocolRule::isOutsideProtocol)
                .map(handler -> notInProtocol(handler, actor));
    }

    /** Returns whether the handler takes a valid message type that is outside the protocol. */
    static boolean isOutsideProtocol(Handler handler) {
        return handler.acceptedMessages().isEmpty() && handler.hasValidMessage() && !handler.isOperation();
    }

    private static Violation notInProtocol(Handler handler, ActorModel actor) {
        var formatter = actor.formatter();
        var parameter = handler.messages().get(0);
        var type = formatter.label(parameter.type());
        var messages = actor.protocol().messages().stream()
                .map(each -> formatter.label(each.name()))
                .toList();
        return Violation.of(
                        Code.NOT_IN_PROTOCOL,
                        parameter.origin(),
                        handler.method().label() + " takes " + type + ", which is not a message of " + actor.label())
                .because(ClosedProtocolNote.of(actor) + ": " + NameList.format(messages))
                .help(help(actor, parameter, formatter));
    }

    private static String help(ActorModel actor, Parameter parameter, TypeFormatter formatter) {
        var wrong = simpleName(parameter);
        var names = actor.protocol().messages().stream().map(Message::name).toList();
        return DidYouMean.nearest(
                        wrong, names.stream().map(ClassName::simpleName).toList())
                .flatMap(near -> names.stream()
                        .filter(name -> name.simpleName().equals(near))
                        .findFirst())
                .map(name -> "did you mean " + formatter.label(name) + "?")
                .orElse("take one of these or a supertype of them, or add a record for it to the protocol");
    }

    private static String simpleName(Parameter parameter) {
        var label = TypeNames.of(TypeNames.erased(parameter.type()));
        return label.substring(label.lastIndexOf('.') + 1);
    }
}
