package dev.casty.processor.validate.operation;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that an actor doesn't extend one with operations. */
public final class InheritedOperationsRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.operations().inheritedFrom().stream()
                .map(actor.formatter()::label)
                .map(base -> Violation.about(
                                Code.INHERITED_OPERATIONS,
                                actor.declaration(),
                                "can't inherit the operations of " + base)
                        .because("an operation is stored under the name of one actor, and has one record")
                        .help("move the shared code to a class without @Actor and @On, and declare the operations in"
                                + " each actor"));
    }
}
