package dev.casty.runtime.durable;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.actor.turn.Policy;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollbackTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # cause    | policy | facts                                  | instance | undone
        REFUSAL    | V1     | ''                                     | KEEP     | NONE
        REFUSAL    | V1     | CHANGED                                | KEEP     | ALL_BUT_OWN_TIMER
        REFUSAL    | V1     | DERIVED_STATE HANDLE IRREVERSIBLE      | KEEP     | NONE
        REFUSAL    | V1     | IN_TRANSACTION                         | KEEP     | ALL
        REFUSAL    | V2     | ''                                     | KEEP     | ALL_BUT_OWN_TIMER
        REFUSAL    | V3     | CHANGED HANDLE NEW_BEHAVIORS           | KEEP     | ALL_BUT_OWN_TIMER
        REFUSAL    | V3     | DERIVED_STATE OWN_TIMER                | KEEP     | ALL_BUT_OWN_TIMER
        REFUSAL    | V3     | DERIVED_STATE OWN_TIMER IN_TRANSACTION | REPLACE  | ALL
        REFUSAL    | V3     | DERIVED_STATE CHANGED                  | REPLACE  | ALL_BUT_OWN_TIMER
        REFUSAL    | V3     | DERIVED_STATE HANDLE                   | REPLACE  | ALL_BUT_OWN_TIMER
        REFUSAL    | V3     | IRREVERSIBLE                           | REPLACE  | ALL_BUT_OWN_TIMER
        RETRY      | V1     | CHANGED HANDLE                         | KEEP     | ALL
        RETRY      | V3     | NEW_BEHAVIORS                          | REPLACE  | ALL
        RETRY      | V3     | DERIVED_STATE OWN_TIMER                | REPLACE  | ALL
        ABORT      | V1     | IN_TRANSACTION CHANGED                 | KEEP     | ALL
        ABORT      | V3     | IN_TRANSACTION DERIVED_STATE           | KEEP     | ALL
        ABORT      | V3     | IN_TRANSACTION DERIVED_STATE CHANGED   | REPLACE  | ALL
        ABORT      | V3     | IN_TRANSACTION NEW_BEHAVIORS           | REPLACE  | ALL
        LATE_ABORT | V1     | IN_TRANSACTION HANDLE                  | RELOAD   | ALL
        LATE_ABORT | V3     | DERIVED_STATE                          | REPLACE  | ALL
        LATE_ABORT | V3     | IRREVERSIBLE                           | REPLACE  | ALL
        LATE_ABORT | V3     | ABANDONED                              | REPLACE  | ALL
        STALE_CODE | V1     | HANDLE                                 | KEEP     | NONE
        STALE_CODE | V2     | DERIVED_STATE HANDLE                   | KEEP     | ALL
        FAILURE    | V1     | HANDLE                                 | ABANDON  | NONE
        FAILURE    | V1     | IN_TRANSACTION                         | ABANDON  | ALL
        FAILURE    | V2     | ''                                     | ABANDON  | ALL
        """)
    void theCauseAndTheFactsDecide(
            Rollback.Cause cause, Policy policy, String facts, Rollback.Instance instance, Rollback.Actions undone) {
        var known = Stream.of(facts.split(" ", -1))
                .filter(each -> !each.isEmpty())
                .map(Rollback.Fact::valueOf)
                .collect(toSet());

        assertThat(Rollback.of(cause, policy, known)).isEqualTo(new Rollback(instance, undone));
    }
}
