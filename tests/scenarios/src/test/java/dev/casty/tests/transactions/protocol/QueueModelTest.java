package dev.casty.tests.transactions.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Slow
class QueueModelTest {
    @ParameterizedTest
    @EnumSource
    void noInterleavingViolatesAnInvariant(Workload workload) {
        int faults = Depth.of(2, 2, 4);
        var result = Exploration.of(new QueueProtocol(workload, QueueRule.NONE, faults));

        System.out.println(workload + " has " + result.states() + " states with up to " + faults + " faults");
        assertThat(result.violation()).as("after %s", result.trace()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ONE_QUEUE, CHAIN, depends on no failed one",
        "QUEUE_BEFORE_RELEASE, CHAIN, depends on no failed one",
        "REPLY_WHEN_DURABLE, CHAIN, has had an effect",
        "READERS_STAY_HELD, GUARD, no serialization point",
        "ACTIONS_STAY_HELD, CHAIN, has had an effect",
        "PLAIN_ENTRIES_BEFORE_HOLD, READERS, no serialization point",
        "NO_COALESCING, CHAIN, a part of a transaction",
        "PLAIN_MESSAGES_WAIT, CHAIN, a plain message was lost",
        "EVICTION_WAITS, CHAIN, not the stored one",
        "SEQUENCE_NUMBERS, CHAIN, no serialization point",
        "OUTDATED_ENTRIES, HANDOVER, no serialization point",
        "WHOLE_COMMITS, CHAIN, an aborted operation is stored",
        "INDEPENDENT_COMMITS, CHAIN, depends on no failed one",
        "DEPENDENT_FAILURES_ARE_TEMPORARY, CHAIN, permanently",
        "UNKNOWN_IS_NOT_ABORTED, CHAIN, an aborted operation is stored",
        "ALL_RECEIPTS_BEFORE_READING, CHAIN, not the stored one",
        "READERS_WAIT, READERS, no serialization point",
        "REFUSALS_WAIT, READERS, no serialization point",
        "ABORTS_WAIT, CHAIN, depends on no failed one",
        "QUERIES_WAIT, GUARD, no serialization point",
        "LOOKUP_CHECKS_EPOCH, DUPLICATES, ran twice",
        "LOOKUP_CHECKS_FORGOTTEN, DUPLICATES, ran twice",
        "LOOKUP_CHECKS_RECENT, DUPLICATES, ran twice",
        "RECENT_IDS_WAIT, DUPLICATES, ran twice",
        "FORGET_WHEN_DURABLE, DUPLICATES, ran twice",
        "FAILED_LOOKUP_ABORTS, DUPLICATES, ran twice"
    })
    void everyRuleIsNeeded(QueueRule omitted, Workload workload, String violation) {
        var result = Exploration.of(new QueueProtocol(workload, omitted, 1));

        System.out.println("without " + omitted + ", " + result.violation() + " after " + result.trace());
        assertThat(result.violation()).contains(violation);
    }
}
