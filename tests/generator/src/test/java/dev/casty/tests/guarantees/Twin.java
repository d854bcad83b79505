package dev.casty.tests.guarantees;

import dev.casty.tests.guarantees.oracle.Kind;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.program.Way;
import java.util.function.UnaryOperator;

/** A variant of a serial program that must have the same outcome. Comparing the two needs no model of the runtime. */
enum Twin {
    /** A refused or aborted message equals no message. */
    WITHOUT_ROLLBACKS(Kind.ROLLBACK_LEAVES_TRACE),
    /** A handler's result doesn't depend on how its message arrived. */
    ONLY_ASKS(Kind.WAY_IN_MATTERS),
    /** Any storage, and a healthy cluster, behave like one process. */
    ONE_PROCESS(Kind.DIFFERS_FROM_ONE_PROCESS);

    final Kind kind;

    Twin(Kind kind) {
        this.kind = kind;
    }

    Program of(Program program) {
        return switch (this) {
            case WITHOUT_ROLLBACKS -> withSteps(program, step -> isRolledBack(step) ? step.by(Way.NONE) : step);
            case ONLY_ASKS -> withSteps(program, step -> needsItsWay(step) ? step : step.by(Way.ASK));
            case ONE_PROCESS ->
                program.on(Storage.MEMORY)
                        .withActions(program.actions().stream()
                                .filter(each -> !(each instanceof Action.Inject))
                                .toList());
        };
    }

    private static boolean isRolledBack(Action.Step step) {
        return step.way() == Way.ABORTED_TRANSACTION || step.has(Command.Decline.class) || step.returnsFailedStage();
    }

    /** A stashed delivery is stored, and a stashed ask is not.  */
    private static boolean needsItsWay(Action.Step step) {
        return step.way() == Way.ABORTED_TRANSACTION || step.way() == Way.NONE || step.has(Command.Stash.class);
    }

    private static Program withSteps(Program program, UnaryOperator<Action.Step> change) {
        return program.withActions(program.actions().stream()
                .map(each -> each instanceof Action.Step step ? change.apply(step) : each)
                .toList());
    }
}
