package dev.casty.processor.validate.handler;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel;
import dev.casty.processor.model.BehaviorModel.Ambiguous;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.MethodStub;
import dev.casty.processor.validate.rule.Rule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that each message has one most specific handler. {@link DuplicateHandlerRule} and {@link ErasureClashRule} report
 * handlers of the same type.
 */
public final class AmbiguousHandlerRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.allBehaviors().flatMap(each -> check(each, actor));
    }

    /** Groups messages by their competing handlers, so that each conflict is reported once. */
    private static Stream<Violation> check(BehaviorModel behavior, ActorModel actor) {
        var conflicts = new LinkedHashMap<List<Handler>, List<Message>>();
        for (var each : behavior.cases()) {
            if (each.choice() instanceof Ambiguous(var handlers) && areOfSeveralTypes(handlers)) {
                conflicts.computeIfAbsent(handlers, key -> new ArrayList<>()).add(each.message());
            }
        }
        return conflicts.entrySet().stream()
                .map(each -> ambiguous(each.getKey(), each.getValue(), behavior.declaration(), actor));
    }

    private static boolean areOfSeveralTypes(List<Handler> handlers) {
        return handlers.stream()
                        .map(Handler::messageType)
                        .map(TypeNames::erased)
                        .distinct()
                        .count()
                > 1;
    }

    private static Violation ambiguous(
            List<Handler> handlers, List<Message> messages, Declaration holder, ActorModel actor) {
        var formatter = new TypeFormatter(holder.name());
        var names = messages.stream().map(each -> formatter.label(each.name())).toList();
        var methods = handlers.stream().map(each -> each.method().label()).toList();
        return Violation.of(
                        Code.AMBIGUOUS_HANDLERS,
                        handlers.get(handlers.size() - 1).method().origin(),
                        NameList.format(names) + " matches "
                                + NameList.format(methods)
                                + ", and none of them is the most specific")
                .because(handlers.stream()
                        .map(each -> each.method().label() + " takes " + formatter.label(each.messageType()))
                        .toList())
                .help("add a handler for " + names.get(0) + " itself:")
                .withSnippet(MethodStub.handler(actor, holder, messages.get(0)));
    }
}
