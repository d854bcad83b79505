package dev.casty.runtime.durable;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollbackTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # cause    | facts                                  | instance | undone
        REFUSAL    | ''                                     | KEEP     | ALL_BUT_OWN_TIMER
        REFUSAL    | IN_TRANSACTION                         | KEEP     | ALL
        REFUSAL    | CHANGED HANDLE NEW_BEHAVIORS           | KEEP     | ALL_BUT_OWN_TIMER
        REFUSAL    | DERIVED_STATE OWN_TIMER                | KEEP     | ALL_BUT_OWN_TIMER
        REFUSAL    | DERIVED_STATE OWN_TIMER IN_TRANSACTION | REPLACE  | ALL
        REFUSAL    | DERIVED_STATE CHANGED                  | REPLACE  | ALL_BUT_OWN_TIMER
        REFUSAL    | DERIVED_STATE HANDLE                   | REPLACE  | ALL_BUT_OWN_TIMER
        REFUSAL    | IRREVERSIBLE                           | REPLACE  | ALL_BUT_OWN_TIMER
        RETRY      | CHANGED HANDLE                         | KEEP     | ALL
        RETRY      | NEW_BEHAVIORS                          | REPLACE  | ALL
        RETRY      | DERIVED_STATE OWN_TIMER                | REPLACE  | ALL
        ABORT      | IN_TRANSACTION CHANGED                 | KEEP     | ALL
        ABORT      | IN_TRANSACTION DERIVED_STATE           | KEEP     | ALL
        ABORT      | IN_TRANSACTION DERIVED_STATE CHANGED   | REPLACE  | ALL
        ABORT      | IN_TRANSACTION NEW_BEHAVIORS           | REPLACE  | ALL
        LATE_ABORT | IN_TRANSACTION HANDLE                  | RELOAD   | ALL
        LATE_ABORT | DERIVED_STATE                          | REPLACE  | ALL
        LATE_ABORT | IRREVERSIBLE                           | REPLACE  | ALL
        LATE_ABORT | ABANDONED                              | REPLACE  | ALL
        STALE_CODE | DERIVED_STATE HANDLE                   | KEEP     | ALL
        FAILURE    | ''                                     | ABANDON  | ALL
        FAILURE    | IN_TRANSACTION                         | ABANDON  | ALL
        """)
    void theCauseAndTheFactsDecide(
            Rollback.Cause cause, String facts, Rollback.Instance instance, Rollback.Actions undone) {
        var known = Stream.of(facts.split(" ", -1))
                .filter(each -> !each.isEmpty())
                .map(Rollback.Fact::valueOf)
                .collect(toSet());

        assertThat(Rollback.of(cause, known)).isEqualTo(new Rollback(instance, undone));
    }
}
