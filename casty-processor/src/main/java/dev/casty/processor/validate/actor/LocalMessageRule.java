package dev.casty.processor.validate.actor;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.Message;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/**
 * Finds the messages and replies of a keyed actor that can't be serialized. A cluster chooses the node of a keyed
 * actor, so such a message works only for callers that happen to be on that node.
 */
public final class LocalMessageRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.key() instanceof KeyModel.Keyed
                ? actor.protocol().messages().stream()
                        .flatMap(each -> check(each, actor).limit(1))
                : Stream.empty();
    }

    private static Stream<Violation> check(Message message, ActorModel actor) {
        var label = actor.labelOf(message);
        return Stream.concat(
                message.types().stream().flatMap(each -> check(label, each, message, actor)),
                message.reply().equals(TypeName.VOID)
                        ? Stream.empty()
                        : check("the reply to " + label, message.reply(), message, actor));
    }

    private static Stream<Violation> check(String what, TypeName type, Message message, ActorModel actor) {
        return actor.serializability().problems(what, type).stream()
                .map(problem -> Violation.of(
                                Code.LOCAL_MESSAGE,
                                message.origin(),
                                what + " is not serializable, so it fails if the keyed actor " + actor.label()
                                        + " is on another node")
                        .because(problem.reason(), problem.path())
                        .help(problem.help()));
    }
}
