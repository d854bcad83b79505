package dev.casty.processor.validate;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Origin;
import dev.casty.processor.model.Parameter;
import dev.casty.processor.model.Parameter.Role;
import dev.casty.processor.model.Reply;
import dev.casty.processor.model.Spelling;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.stream.Stream;

/** Checks that each handler replies in only one way and declares its reply type. */
final class HandlerReplies implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.allHandlers().flatMap(handler -> check(handler, actor));
    }

    /** Returns whether the handler passes this rule, so that its reply type can be compared with others. */
    static boolean isClear(Handler handler) {
        return !answersTwice(handler) && carriers(handler).noneMatch(each -> each.isUntyped(handler.reply()));
    }

    private static Stream<Violation> check(Handler handler, ActorModel actor) {
        if (answersTwice(handler)) {
            return Stream.of(twice(handler));
        }
        var spelling = actor.formatter();
        return carriers(handler)
                .filter(each -> each.isUntyped(handler.reply()))
                .map(each -> untyped(handler, each, spelling));
    }

    private static boolean answersTwice(Handler handler) {
        return !repliesTo(handler).isEmpty() && !handler.method().returnType().equals(TypeName.VOID);
    }

    private static Violation twice(Handler handler) {
        var asker = repliesTo(handler).get(0);
        return Violation.of(
                        Code.REPLY_AND_REPLY_TO,
                        handler.method().origin(),
                        MethodLabel.of(handler) + " returns a reply and also takes a ReplyTo")
                .because("an ask has only one reply: either the return value, or the value sent to " + asker.name())
                .help("return void, or remove " + asker.name());
    }

    private static Violation untyped(Handler handler, Carrier carrier, Spelling spelling) {
        var raw = carrier.type() instanceof ParameterizedTypeName generic ? generic.rawType() : carrier.type();
        return Violation.of(
                        Code.UNTYPED_REPLY,
                        carrier.origin(),
                        MethodLabel.of(handler) + " does not specify its reply type: " + spelling.label(carrier.type()))
                .help("add a type argument, such as " + spelling.label(raw) + "<String>, or " + spelling.label(raw)
                        + "<Void> for an acknowledgement");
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
                    ? generic.typeArguments().stream().anyMatch(Carrier::saysNothing)
                    : reply.type().equals(ClassName.OBJECT);
        }

        private static boolean saysNothing(TypeName argument) {
            return argument instanceof WildcardTypeName wildcard
                    && wildcard.upperBounds().equals(List.of(ClassName.OBJECT));
        }
    }
}
