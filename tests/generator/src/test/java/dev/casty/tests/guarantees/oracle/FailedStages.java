package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.fixtures.Defaults;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Identified;
import java.util.List;

/**
 * Checks that a handler that returns a failed stage is rolled back, except that versions 1 and 2 of the defaults commit
 * it after a plain ask. Only programs without faults have such handlers.
 */
final class FailedStages {
    private FailedStages() {}

    static List<Violation> check(History history) {
        return history.all(Attempt.class).stream()
                .filter(attempt -> attempt.commands().stream()
                        .anyMatch(each -> each instanceof Command.Defer defer && defer.fails()))
                .filter(each -> history.commits().isCommitted(each.id()) != mustCommit(history, each))
                .map(each -> Violation.of(
                        Kind.FAILED_STAGE_MISHANDLED,
                        "%s must be %s",
                        each,
                        mustCommit(history, each) ? "committed" : "rolled back"))
                .toList();
    }

    private static boolean mustCommit(History history, Attempt attempt) {
        return history.trace().program().defaults() != Defaults.V3
                && history.all(Identified.class).stream().noneMatch(each -> each.effect() == attempt.effect());
    }
}
