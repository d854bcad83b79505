package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/**
 * Checks that each behavior class is accessible, is not generic and has handlers. {@code MissingHandlerRule} checks
 * the handlers of a closed protocol, and those of operations.
 */
public final class BehaviorClassRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.behaviors().stream().flatMap(behavior -> check(behavior, actor));
    }

    private static Stream<Violation> check(BehaviorModel behavior, ActorModel actor) {
        var declared = behavior.declaration();
        var violations = Stream.<Violation>builder();
        if (declared.effectiveVisibility() == Visibility.PRIVATE) {
            violations.add(hidden(declared, actor));
        }
        if (!declared.typeParameters().isEmpty()) {
            violations.add(generic(declared));
        }
        if (behavior.handlers().isEmpty()
                && !actor.protocol().closed()
                && actor.operations().operations().isEmpty()) {
            violations.add(empty(declared, actor));
        }
        return violations.build();
    }

    private static Violation hidden(Declaration declared, ActorModel actor) {
        return Violation.about(
                        Code.PRIVATE_BEHAVIOR, declared, "is a private behavior, so generated code cannot access it")
                .because(actor.contextClass().simpleName() + " declares become("
                        + declared.name().simpleName() + ")")
                .help("remove private");
    }

    private static Violation generic(Declaration declared) {
        var parameters = "<" + String.join(", ", declared.typeParameters()) + ">";
        return Violation.of(
                        Code.GENERIC_BEHAVIOR,
                        declared.origin(),
                        declared.label() + parameters + " is generic, but a behavior must not have type parameters")
                .help("remove " + parameters);
    }

    private static Violation empty(Declaration declared, ActorModel actor) {
        return Violation.about(
                        Code.EMPTY_BEHAVIOR,
                        declared,
                        "has no handlers, so " + actor.label() + " could not handle any message in this behavior")
                .help("annotate the methods that handle messages with @On");
    }
}
