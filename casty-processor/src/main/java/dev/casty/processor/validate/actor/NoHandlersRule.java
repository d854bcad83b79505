package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Warns about an actor with neither handlers nor hooks, which usually lacks an {@code @On} annotation. */
public final class NoHandlersRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        boolean isIdle = !actor.protocol().closed()
                && actor.hooks().isEmpty()
                && actor.allBehaviors().allMatch(each -> each.handlers().isEmpty());
        return isIdle ? Stream.of(idle(actor)) : Stream.empty();
    }

    private static Violation idle(ActorModel actor) {
        return Violation.about(Code.IDLE_ACTOR, actor.declaration(), "has no @On method, so it accepts no messages")
                .help("annotate the methods that handle messages with @On");
    }
}
