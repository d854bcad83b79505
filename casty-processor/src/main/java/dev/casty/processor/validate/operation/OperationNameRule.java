package dev.casty.processor.validate.operation;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel;
import dev.casty.processor.model.operation.Argument;
import dev.casty.processor.model.operation.Operation;
import dev.casty.processor.model.operation.OperationSet;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.HashMap;
import java.util.stream.Stream;

/** Checks that the name of each operation is free: among the operations, in the ref, and in stored data. */
public final class OperationNameRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        return Stream.concat(
                actor.allBehaviors().flatMap(OperationNameRule::overloads),
                actor.operations().operations().stream().flatMap(each -> check(each, actor)));
    }

    private static Stream<Violation> overloads(BehaviorModel behavior) {
        var first = new HashMap<ClassName, Operation>();
        var violations = Stream.<Violation>builder();
        for (var each : behavior.operations()) {
            var earlier = first.putIfAbsent(each.record(), each);
            if (earlier != null) {
                violations.add(overloaded(behavior, earlier, each));
            }
        }
        return violations.build();
    }

    private static Violation overloaded(BehaviorModel behavior, Operation first, Operation second) {
        var names = first.name().equals(second.name()) ? first.name() : first.name() + " and " + second.name();
        return Violation.of(
                        Code.OVERLOADED_OPERATION,
                        second.origin(),
                        behavior.declaration().label() + " has two operations named " + names)
                .because("both would be stored as " + second.record().simpleName()
                        + ", because the arguments may change without changing that name")
                .help("rename one of them; if one handles a message class, name that class, as in @On(Paid.class)");
    }

    private static Stream<Violation> check(Operation operation, ActorModel actor) {
        if (actor.operations().clashes(operation)) {
            return Stream.of(clash(operation, actor));
        }
        return operation.arguments().stream()
                .filter(each -> each.typeStableName().equals(operation.stableName()))
                .limit(1)
                .map(each -> takesItsMessage(operation, each, actor));
    }

    private static Violation clash(Operation operation, ActorModel actor) {
        var violation = Violation.of(
                Code.OPERATION_CLASH,
                operation.origin(),
                "the operation " + operation.signature().label() + " clashes with a method of "
                        + actor.refClass().simpleName());
        if (OperationSet.RESERVED_NAMES.contains(operation.name())) {
            violation = violation.because(NameList.formatAll(OperationSet.RESERVED_NAMES)
                    + " are reserved for the ways to call an operation");
        }
        return violation.help(
                "rename it; if it is already stored, add @StableName(\"" + operation.stableName() + "\")");
    }

    /** Stored instances of the record would be read as calls without an argument. */
    private static Violation takesItsMessage(Operation operation, Argument argument, ActorModel actor) {
        var record = actor.formatter().label(argument.type());
        return Violation.of(
                        Code.OPERATION_TAKES_ITS_MESSAGE,
                        operation.origin(),
                        "the operation " + operation.name() + " has the stored name of its argument's class " + record
                                + "; did you mean @On(" + record + ".class)?")
                .because("with methods = true, " + argument.name() + " is an argument, and " + record
                        + " is no longer a message")
                .help(
                        "to keep " + record + " as a message, write @On(" + record + ".class);",
                        "to convert it to an operation, take its components as parameters, and delete the record;",
                        "if it has never been a message, rename the method or the record");
    }
}
