package dev.casty.tests.transactions.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import dev.casty.tests.transactions.protocol.Protocol.Rule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class ProtocolModelTest {
    /** The trace is a shortest one, and is empty if there is no violation. */
    private record Result(int states, String violation, List<String> trace) {}

    private record Origin(String state, String step) {}

    private static Result explore(Protocol protocol) {
        var initial = new State().pack();
        var origins = new HashMap<>(Map.of(initial, new Origin("", "")));
        var frontier = new ArrayDeque<>(List.of(initial));
        for (var packed = frontier.poll(); packed != null; packed = frontier.poll()) {
            var state = new State(packed);
            var steps = protocol.steps(state);
            var violation = protocol.violation(state, steps);
            if (violation.isPresent()) {
                return new Result(origins.size(), violation.get(), traceTo(packed, origins));
            }
            for (var step : steps) {
                var next = step.next().pack();
                if (origins.putIfAbsent(next, new Origin(packed, step.name().intern())) == null) {
                    frontier.add(next);
                }
            }
        }
        return new Result(origins.size(), "", List.of());
    }

    private static List<String> traceTo(String state, Map<String, Origin> origins) {
        var trace = new ArrayList<String>();
        for (var each = Objects.requireNonNull(origins.get(state));
                !each.step().isEmpty();
                each = Objects.requireNonNull(origins.get(each.state()))) {
            trace.addFirst(each.step());
        }
        return trace;
    }

    @Test
    void noInterleavingViolatesAnInvariant() {
        int faults = Depth.of(2, 2, 4);
        var result = explore(new Protocol(Rule.NONE, faults));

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
        assertThat(explore(new Protocol(omitted, 2)).violation()).contains(violation);
    }
}
