package dev.casty.processor.validate.handler;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel;
import dev.casty.processor.model.BehaviorModel.Case;
import dev.casty.processor.model.BehaviorModel.Unhandled;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.Protocol.Member;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.MethodStub;
import dev.casty.processor.validate.rule.Rule;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that every behavior handles every message of a closed protocol. To avoid follow-up errors, it tolerates one
 * missing message per invalid handler, and ignores the types that {@link ProtocolMemberRule} rejects.
 */
public final class MissingHandlerRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.protocol().closed()
                ? actor.allBehaviors().flatMap(behavior -> check(behavior, actor))
                : Stream.empty();
    }

    private static Stream<Violation> check(BehaviorModel behavior, ActorModel actor) {
        var missing = behavior.cases().stream()
                .filter(each -> each.choice() instanceof Unhandled)
                .map(Case::message)
                .filter(message -> actor.protocol().members().stream().noneMatch(each -> isRejected(each, message)))
                .toList();
        long broken = behavior.handlers().stream()
                .filter(MissingHandlerRule::takesNothing)
                .count();
        return missing.size() <= broken ? Stream.empty() : Stream.of(unhandled(behavior, actor, missing));
    }

    /** Returns whether the message exists only because {@code @Actor} lists an invalid type. */
    private static boolean isRejected(Member member, Message message) {
        return !ProtocolMemberRule.isMessage(member)
                && TypeNames.erased(member.type()).equals(message.name());
    }

    private static boolean takesNothing(Handler handler) {
        return handler.acceptedMessages().isEmpty();
    }

    private static Violation unhandled(BehaviorModel behavior, ActorModel actor, List<Message> missing) {
        var holder = behavior.declaration();
        var formatter = new TypeFormatter(holder.name());
        var names = missing.stream().map(each -> formatter.label(each.name())).toList();
        boolean base = behavior.equals(actor.base());
        return Violation.of(
                        Code.UNHANDLED_MESSAGE,
                        holder.origin(),
                        holder.name().simpleName() + " has no handler for " + NameList.format(names))
                .because(ClosedProtocolNote.of(actor) + ", so every message needs a handler"
                        + (base ? "" : " in each behavior"))
                .help("add to " + holder.name().simpleName() + ":")
                .withSnippet(missing.stream()
                        .flatMap(each -> Stream.concat(Stream.of(""), MethodStub.handler(holder, each).stream()))
                        .skip(1)
                        .toList());
    }
}
