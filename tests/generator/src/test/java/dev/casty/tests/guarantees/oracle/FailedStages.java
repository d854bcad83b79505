package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import java.util.List;

/**
 * Checks that a handler that returns a failed stage is rolled back. Only programs without faults have such handlers.
 */
final class FailedStages {
    private FailedStages() {}

    static List<Violation> check(History history) {
        return history.all(Attempt.class).stream()
                .filter(attempt -> attempt.commands().stream()
                        .anyMatch(each -> each instanceof Command.Defer defer && defer.fails()))
                .filter(each -> history.commits().isCommitted(each.id()))
                .map(each -> Violation.of(Kind.FAILED_STAGE_MISHANDLED, "%s must be rolled back", each))
                .toList();
    }
}
