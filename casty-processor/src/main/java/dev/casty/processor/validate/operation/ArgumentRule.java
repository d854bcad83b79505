package dev.casty.processor.validate.operation;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.operation.Argument;
import dev.casty.processor.model.operation.Operation;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that each argument of an operation can be a component of its record. */
public final class ArgumentRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return actor.operations().operations().stream()
                .flatMap(operation ->
                        operation.arguments().stream().flatMap(each -> check(operation, each, actor).stream()));
    }

    private static Optional<Violation> check(Operation operation, Argument argument, ActorModel actor) {
        var name = argument.name();
        var invalid = Violation.of(
                Code.INVALID_ARGUMENT, argument.origin(), name + " can't be an argument of " + operation.name());
        if (argument.isProvided()) {
            return Optional.of(invalid.because("Casty injects dependencies only when it creates an actor")
                    .help("take " + name + " in the constructor of " + actor.label()
                            + ", and store it in a final field"));
        } else if (argument.isVarargs()) {
            return Optional.of(invalid.because("nothing could be added after a varargs parameter")
                    .help("take a List"));
        } else if (!argument.hasLegalName()) {
            return Optional.of(invalid.because("the arguments travel in a record, whose components can't be named after"
                            + " a method of Object")
                    .help("rename it"));
        } else if (argument.visibility() == Visibility.PRIVATE) {
            return Optional.of(inaccessible(operation, argument, actor));
        }
        return Optional.empty();
    }

    private static Violation inaccessible(Operation operation, Argument argument, ActorModel actor) {
        return Violation.of(
                        Code.PRIVATE_TYPE,
                        argument.origin(),
                        "the type of " + argument.name() + " is not accessible to generated code")
                .because(actor.refClass().simpleName() + " uses it in " + operation.name()
                        + ", and is a separate class in the package of " + actor.label())
                .help("remove private from the type and its enclosing classes, or make them public if they are in"
                        + " another package");
    }
}
