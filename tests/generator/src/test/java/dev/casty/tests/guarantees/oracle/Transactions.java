package dev.casty.tests.guarantees.oracle;

import dev.casty.tests.guarantees.trace.Observation.Grouped;
import dev.casty.tests.guarantees.trace.Observation.Result;
import java.util.List;

/** Checks that the workers' transactions are atomic (rule 23). The bank checks that transactions are isolated. */
final class Transactions {
    private Transactions() {}

    static List<Violation> check(History history) {
        return history.all(Grouped.class).stream()
                .filter(each -> isTorn(history, each))
                .map(each ->
                        Violation.of(Kind.TRANSACTION_TORN, "%s was not committed as a whole, or not aborted", each))
                .toList();
    }

    private static boolean isTorn(History history, Grouped transaction) {
        var requests = transaction.requests().stream().map(history::effect).toList();
        return requests.stream().noneMatch(history::isVoidedByImport)
                && requests.stream()
                        .anyMatch(
                                each -> !history.committed(each, Result.HANDLED).isEmpty())
                && (transaction.aborts() || requests.stream().anyMatch(each -> !history.mayHave(each, Result.HANDLED)));
    }
}
