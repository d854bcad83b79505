package dev.casty.processor.validate.handler;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Reply;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.List;
import java.util.stream.Stream;

/** Checks that each handler replies in only one way and declares its reply type. */
public final class HandlerReplyRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.allHandlers().flatMap(handler -> check(handler, actor));
    }

    /** Returns whether the handler passes this rule, so that its reply type can be compared with others. */
    static boolean isValid(Handler handler) {
        return !repliesTwice(handler) && carriers(handler).noneMatch(each -> each.isUntyped(handler.reply()));
    }

    private static Stream<Violation> check(Handler handler, ActorModel actor) {
        if (repliesTwice(handler)) {
            return Stream.of(twice(handler));
        }
        var formatter = actor.formatter();
        return carriers(handler)
                .filter(each -> each.isUntyped(handler.reply()))
                .map(each -> untyped(handler, each, formatter));
    }

    private static boolean repliesTwice(Handler handler) {
        return !repliesTo(handler).isEmpty() && !handler.method().returnType().equals(TypeName.VOID);
    }

    private static Violation twice(Handler handler) {
        var replyTo = repliesTo(handler).get(0);
        return Violation.about(Code.REPLY_AND_REPLY_TO, handler.method(), "returns a reply and also takes a ReplyTo")
                .because("an ask has only one reply: either the return value, or the value sent to " + replyTo.name())
                .help("return void, or remove " + replyTo.name());
    }

    private static Violation untyped(Handler handler, Carrier carrier, TypeFormatter formatter) {
        var raw = formatter.label(TypeNames.erased(carrier.type()));
        return Violation.of(
                        Code.UNTYPED_REPLY,
                        carrier.origin(),
                        handler.method().label() + " does not specify its reply type: "
                                + formatter.label(carrier.type()))
                .help("add a type argument, such as " + raw + "<String>, or " + raw + "<Void> for an acknowledgement");
    }

    private static Stream<Carrier> carriers(Handler handler) {
        var method = handler.method();
        var returned = handler.reply() instanceof Reply.Stage
                ? Stream.of(new Carrier(method.returnType(), method.origin()))
                : Stream.<Carrier>empty();
        return Stream.concat(
                returned, repliesTo(handler).stream().map(each -> new Carrier(each.type(), each.origin())));
    }

    private static List<Parameter> repliesTo(Handler handler) {
        return handler.method().parameters(Role.REPLY_TO);
    }

    /** A {@code CompletionStage} or {@code ReplyTo} in a signature, whose type argument is the reply type. */
    private record Carrier(TypeName type, Origin origin) {
        /** Returns whether it is raw or has no upper bound. A user-defined subtype need not be generic. */
        boolean isUntyped(Reply reply) {
            return type instanceof ParameterizedTypeName generic
                    ? generic.typeArguments().stream().anyMatch(Carrier::isUnbounded)
                    : reply.type().equals(ClassName.OBJECT);
        }

        private static boolean isUnbounded(TypeName argument) {
            return argument instanceof WildcardTypeName wildcard
                    && wildcard.upperBounds().equals(List.of(ClassName.OBJECT));
        }
    }
}
