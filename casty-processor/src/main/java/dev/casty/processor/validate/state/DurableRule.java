package dev.casty.processor.validate.state;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** A rule that applies only to durable actors. */
interface DurableRule extends Rule<ActorModel> {
    /** Returns all violations in a durable actor, in source order. */
    Stream<Violation> check(ActorModel actor, Durable durable);

    @Override
    default Stream<Violation> check(ActorModel actor) {
        return actor.durability() instanceof Durable durable ? check(actor, durable) : Stream.empty();
    }
}
