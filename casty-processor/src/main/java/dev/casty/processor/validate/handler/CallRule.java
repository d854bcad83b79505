package dev.casty.processor.validate.handler;

import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.CallModel.Receiver;
import dev.casty.processor.model.CallModel.RequestRetention;
import dev.casty.processor.model.CallModel.ResultHandler;
import dev.casty.processor.model.Durability;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.model.type.SerializationProblem;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.ContextParameterCheck;
import dev.casty.processor.validate.rule.Rule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks an actor's {@code @OnResult} methods against the actors that it calls, and its {@code @RequestRetention}. */
public final class CallRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var results = actor.calls().results();
        return Stream.of(
                        results.stream().flatMap(each -> check(each, actor).stream()),
                        results.stream().flatMap(each -> ContextParameterCheck.check(each.method(), actor)),
                        Stream.ofNullable(actor.calls().retention()).flatMap(each -> check(each, actor).stream()))
                .flatMap(each -> each);
    }

    private static Optional<Violation> check(ResultHandler handler, ActorModel actor) {
        var method = handler.method();
        var receiver = handler.receiver();
        if (!(actor.durability() instanceof Durability.Durable)) {
            return Optional.of(notDurable("@OnResult", method.origin(), actor));
        } else if (!method.callable()
                || !handler.hasCallAndResult()
                || !method.returnType().equals(TypeName.VOID)) {
            return Optional.of(Violation.about(
                            Code.INVALID_RESULT_HANDLER,
                            method,
                            "must be void, and take the message of a call and its Result")
                    .because(
                            "an @OnResult method may also take the context, and must not be private, static or generic")
                    .help("declare it as void " + method.name() + "(SomeMessage call, Result<SomeReply> result)"));
        } else if (receiver == null) {
            return Optional.of(Violation.of(
                            Code.UNKNOWN_CALL,
                            method.origin(),
                            "@OnResult must name an actor class, but names "
                                    + handler.receiverClass().simpleName())
                    .help("name the @Actor class that receives the call"));
        } else if (receiver.isPool()) {
            return Optional.of(Violation.of(
                            Code.INVALID_POOL,
                            method.origin(),
                            receiver.declaration().label() + " is a @Pool, so it can't receive a call")
                    .because("a call is stored with its receiver's address, and a pool exists only in one process")
                    .help("call a non-durable @Keyed actor whose handler has a @Limit, or one that asks the pool"));
        }
        var message = handler.message();
        return message.isEmpty()
                ? Optional.of(unknownMessage(method, receiver, actor))
                : resultType(method, receiver, message.get(), actor)
                        .or(() -> serializability(method, receiver, message.get()))
                        .or(() -> duplicate(handler, message.get(), actor));
    }

    private static Violation notDurable(String annotation, Origin origin, ActorModel actor) {
        var label = actor.label();
        return Violation.of(Code.CALLS_NEED_STATE, origin, label + " must be @Durable to use " + annotation)
                .because("open calls and the ids of requests are stored in the actor's state")
                .help("annotate " + label + " with @Durable");
    }

    private static Violation unknownMessage(Method method, Receiver receiver, ActorModel actor) {
        var call = method.parameters(Role.MESSAGE).get(0);
        return Violation.of(
                        Code.UNKNOWN_CALL,
                        call.origin(),
                        actor.formatter().label(call.type()) + " is not a message class of "
                                + receiver.declaration().label())
                .because("each message class has its own reply type, and therefore its own @OnResult method")
                .help("take a message class that " + receiver.declaration().label()
                        + " accepts, not a supertype of one");
    }

    private static Optional<Violation> resultType(Method method, Receiver receiver, Message message, ActorModel actor) {
        var result = method.parameters(Role.RESULT).get(0);
        var reply = message.reply().box();
        if (result.type() instanceof ParameterizedTypeName generic
                && generic.typeArguments().get(0).equals(reply)) {
            return Optional.empty();
        }
        var expected = "Result<" + actor.formatter().label(reply) + ">";
        return Optional.of(Violation.of(
                        Code.RESULT_TYPE_DIFFERS,
                        result.origin(),
                        result.name() + " must be a " + expected + ", but is a "
                                + actor.formatter().label(result.type()))
                .because(receiver.declaration().label() + " replies to " + message.label() + " with "
                        + actor.formatter().label(message.reply()))
                .help("change its type to " + expected));
    }

    private static Optional<Violation> serializability(Method method, Receiver receiver, Message message) {
        var check = receiver.serializability();
        var ofReply = message.reply().equals(TypeName.VOID)
                ? List.<SerializationProblem>of()
                : check.problems("the reply to " + message.label(), message.reply());
        return Stream.concat(check.problems(message.label(), message.type()).stream(), ofReply.stream())
                .findFirst()
                .map(each -> Violation.of(
                                Code.UNENCODABLE_CALL,
                                method.origin(),
                                message.label() + " can't be a call, because it or its reply is not serializable")
                        .because(each.path(), each.reason())
                        .help("use a record of serializable types, or name a codec with @EncodedBy"));
    }

    private static Optional<Violation> duplicate(ResultHandler handler, Message message, ActorModel actor) {
        return actor.calls().results().stream()
                .takeWhile(each -> each != handler)
                .filter(each -> each.receiverClass().equals(handler.receiverClass())
                        && each.message()
                                .filter(other -> other.name().equals(message.name()))
                                .isPresent())
                .findFirst()
                .map(first -> Violation.of(
                                Code.TWO_RESULT_HANDLERS,
                                handler.method().origin(),
                                first.method().label() + " and "
                                        + handler.method().label() + " both take the result of " + message.label())
                        .help("merge them; the message of the call tells which step it belongs to"));
    }

    private static Optional<Violation> check(RequestRetention retention, ActorModel actor) {
        if (!(actor.durability() instanceof Durability.Durable)) {
            return Optional.of(notDurable("@RequestRetention", retention.origin(), actor));
        } else if (!retention.time().duration().isPositive()) {
            return Optional.of(Violation.of(
                            Code.RETENTION_OUT_OF_RANGE,
                            retention.origin(),
                            "time must be a positive duration, but is \""
                                    + retention.time().text() + "\"")
                    .help("use days, hours, minutes and seconds, such as \"72h\" or \"1h30m\""));
        }
        return retention.count() == null || retention.count() >= 1
                ? Optional.empty()
                : Optional.of(Violation.of(
                                Code.RETENTION_OUT_OF_RANGE,
                                retention.origin(),
                                "count must be at least 1, but is " + retention.count())
                        .help("omit it to keep 10,000 ids"));
    }
}
