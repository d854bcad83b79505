package dev.casty.processor.validate.handler;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Protocol.Member;
import dev.casty.processor.model.declaration.MessageKind;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that each type listed in {@code @Actor} is a class, a record or a sealed type. */
public final class ProtocolMemberRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var formatter = actor.formatter();
        return actor.protocol().members().stream()
                .filter(member -> !isMessage(member))
                .map(member -> InvalidMessageError.of(member.kind(), formatter.label(member.type()), member.origin()));
    }

    static boolean isMessage(Member member) {
        return member.kind().isMessage() && member.kind() != MessageKind.INTERFACE;
    }
}
