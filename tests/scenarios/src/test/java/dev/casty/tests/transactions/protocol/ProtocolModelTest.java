package dev.casty.tests.transactions.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.tests.transactions.protocol.Protocol.Rule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class ProtocolModelTest {
    @Test
    void noInterleavingViolatesAnInvariant() {
        int faults = Depth.of(2, 2, 3); // the states with four faults exceed the heap
        var result = Exploration.of(new Protocol(Rule.NONE, faults));

        System.out.println(result.states() + " states with up to " + faults + " faults");
        assertThat(result.violation()).as("after %s", result.trace()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "KEY_ORDER, deadlock",
        "DURABLE_BEFORE_HOLD, money was lost or created",
        "EXCLUSIVE_HOLD, money was lost or created",
        "CONFIRM_READERS, no serialization point",
        "SAME_GENERATION, no serialization point",
        "FENCE_BEFORE_RECOVERY, not the stored one",
        "UNKNOWN_IS_NOT_ABORTED, an aborted transaction was committed",
        "ONE_COMMIT, money was lost or created"
    })
    void everyRuleIsNeeded(Rule omitted, String violation) {
        assertThat(Exploration.of(new Protocol(omitted, 2)).violation()).contains(violation);
    }
}
