package dev.casty.processor.validate.handler;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel.Case;
import dev.casty.processor.model.BehaviorModel.Handled;
import dev.casty.processor.model.BehaviorModel.ReplyMatch;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.Message.ReplySource;
import dev.casty.processor.model.Reply;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that all handlers of a message have the same reply type: that of its {@code Request<R>}, or else that of its
 * first handler. {@link HandlerReplyRule} reports handlers without a valid reply type.
 */
public final class ReplyTypeRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var wrong = new LinkedHashMap<Handler, Message>();
        actor.allCases()
                .filter(each -> isComparable(each, actor))
                .forEach(each -> each.handled().stream()
                        .filter(handled -> handled.replyMatch() == ReplyMatch.MISMATCH)
                        .forEach(handled -> wrong.putIfAbsent(handled.handler(), each.message())));
        return wrong.entrySet().stream().map(each -> differs(each.getKey(), each.getValue(), actor));
    }

    private static boolean isComparable(Case each, ActorModel actor) {
        return Stream.concat(
                        each.handled().stream().map(Handled::handler), definingHandler(each.message(), actor).stream())
                .allMatch(HandlerReplyRule::isValid);
    }

    /** Returns the handler that determines the message's reply type. */
    private static Optional<Handler> definingHandler(Message message, ActorModel actor) {
        return actor.handlersOf(message)
                .filter(handled -> handled.replyMatch() == ReplyMatch.MATCHES)
                .map(Handled::handler)
                .findFirst();
    }

    private static Violation differs(Handler handler, Message message, ActorModel actor) {
        return message.replySource() == ReplySource.REQUEST
                ? request(handler, message, actor)
                : behaviorsDiffer(handler, message, actor);
    }

    private static Violation request(Handler handler, Message message, ActorModel actor) {
        var formatter = actor.formatter();
        var name = formatter.label(message.name());
        var reply = formatter.label(message.reply().box());
        var violation = Violation.about(
                        Code.REPLY_DIFFERS_FROM_REQUEST,
                        handler.method(),
                        "replies " + replyLabel(handler, formatter) + " to " + name + ", which is a Request<" + reply
                                + ">")
                .help(suggestion(handler.reply(), message.reply(), reply) + ", or let " + name + " implement Request<"
                        + formatter.label(handler.reply().type().box()) + ">");
        return handler.reply() instanceof Reply.Acknowledgement
                ? violation.because(
                        "only a fallback handler, whose messages may have different replies, can use ctx.reply")
                : violation;
    }

    /** Suggests the corrected signature, keeping the handler's way of replying. */
    private static String suggestion(Reply style, TypeName reply, String label) {
        return switch (style) {
            case Reply.ViaReplyTo _ -> "take a ReplyTo<" + label + ">";
            case Reply.Stage _ -> "return a CompletionStage<" + label + ">";
            case Reply.Value _ -> "return " + (reply.equals(TypeName.VOID) ? "void" : label);
            case Reply.Acknowledgement _ -> "return " + label;
        };
    }

    private static Violation behaviorsDiffer(Handler handler, Message message, ActorModel actor) {
        var formatter = actor.formatter();
        var name = actor.labelOf(message);
        var expected = replyLabel(message.reply(), formatter);
        var violation = Violation.about(
                Code.REPLY_TYPES_DIFFER,
                handler.method(),
                "replies " + replyLabel(handler, formatter) + " to " + name + ", but elsewhere " + actor.label()
                        + " replies " + expected);
        var explained = definingHandler(message, actor)
                .map(first -> violation.because(first.method().label() + " replies " + replyLabel(first, formatter)))
                .orElse(violation)
                .help(
                        "reply " + expected + " here too, because callers do not know the actor's current behavior;",
                        "to reply with one of several types, use a sealed type");
        return handler.isOperation() && handler.reply() instanceof Reply.Acknowledgement
                ? explained.orHelp("take a " + actor.contextClass().simpleName() + " to stash or refuse the call")
                : explained;
    }

    private static String replyLabel(Handler handler, TypeFormatter formatter) {
        return replyLabel(handler.reply().type(), formatter);
    }

    private static String replyLabel(TypeName reply, TypeFormatter formatter) {
        return reply.equals(TypeName.VOID) ? "nothing" : formatter.label(reply);
    }
}
