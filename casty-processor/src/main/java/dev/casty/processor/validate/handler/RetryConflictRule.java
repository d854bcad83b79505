package dev.casty.processor.validate.handler;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.RetriedMessage;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.stream.Stream;

/** Checks that all handlers of a message that have {@code @Retry} declare the same values. */
public final class RetryConflictRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var firstByMessage = new HashMap<Integer, RetriedMessage>();
        // A handler for a sealed type is reported once, however many of its messages conflict.
        var byHandler = new LinkedHashMap<String, Violation>();
        for (var each : RetriedMessage.of(actor)) {
            var first = firstByMessage.putIfAbsent(each.number(), each);
            if (first != null && !first.retry().agreesWith(each.retry())) {
                var handler = each.handler();
                byHandler.putIfAbsent(
                        handler.method().declaredIn() + "." + handler.label(), conflict(first, each, actor));
            }
        }
        return byHandler.values().stream();
    }

    private static Violation conflict(RetriedMessage first, RetriedMessage second, ActorModel actor) {
        var message = actor.formatter().label(first.message().name());
        return Violation.of(
                        Code.RETRY_CONFLICT,
                        second.retry().origin(),
                        first.handler().method().label() + " and "
                                + second.handler().method().label() + " declare different @Retry values for " + message)
                .because("an actor has one retry policy per message type, which applies in all of its behaviors")
                .help("remove one of the annotations, or give both the same values");
    }
}
