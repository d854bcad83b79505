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
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that every behavior handles every operation, and every message of a closed protocol. To avoid follow-up
 * errors, it tolerates one missing message per invalid handler, and ignores the types that {@link ProtocolMemberRule} rejects.
 */
public final class MissingHandlerRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.allBehaviors().flatMap(behavior -> check(behavior, actor));
    }

    private static Stream<Violation> check(BehaviorModel behavior, ActorModel actor) {
        var missing = behavior.cases().stream()
                .filter(each -> each.choice() instanceof Unhandled)
                .map(Case::message)
                .filter(message -> actor.protocol().closed() || message.operation() != null)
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
        var names = missing.stream().map(each -> label(each, formatter)).toList();
        return Violation.of(
                        Code.UNHANDLED_MESSAGE,
                        holder.origin(),
                        holder.name().simpleName() + " has no handler for " + NameList.format(names))
                .because(reasons(behavior, actor, missing))
                .help("add to " + holder.name().simpleName() + ":")
                .withSnippet(missing.stream()
                        .flatMap(each -> Stream.concat(Stream.of(""), MethodStub.handler(actor, holder, each).stream()))
                        .skip(1)
                        .toList());
    }

    private static String label(Message message, TypeFormatter formatter) {
        var operation = message.operation();
        return operation == null
                ? formatter.label(message.name())
                : operation.signature().label();
    }

    private static List<String> reasons(BehaviorModel behavior, ActorModel actor, List<Message> missing) {
        var reasons = new ArrayList<String>();
        if (missing.stream().anyMatch(each -> each.operation() != null)) {
            reasons.add("each behavior repeats every operation of " + actor.label() + ", or has a fallback with @On("
                    + actor.operations().type().name().simpleName() + ".class)");
        }
        if (missing.stream().anyMatch(each -> each.operation() == null)) {
            reasons.add(ClosedProtocolNote.of(actor) + ", so every message needs a handler"
                    + (behavior.equals(actor.base()) ? "" : " in each behavior"));
        }
        return reasons;
    }
}
