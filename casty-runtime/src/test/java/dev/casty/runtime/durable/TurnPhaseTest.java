package dev.casty.runtime.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

class TurnPhaseTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
        # phase  | BEGIN | HOLD | PREPARE  | FINISH | RELEASE | FAIL
        IDLE     | OPEN  | HELD | -        | -      | IDLE    | IDLE
        OPEN     | -     | -    | -        | IDLE   | -       | IDLE
        HELD     | -     | -    | PREPARED | UNDONE | OPEN    | IDLE
        PREPARED | -     | -    | -        | UNDONE | OPEN    | IDLE
        UNDONE   | HELD  | -    | -        | -      | IDLE    | IDLE
        """)
    void anEventLeadsToOnePhaseOrIsRejected(ArgumentsAccessor row) {
        var phase = row.get(0, TurnPhase.class);
        int column = 1;
        for (var event : TurnPhase.Event.values()) {
            var next = row.get(column++, TurnPhase.class);
            if (next == null) {
                assertThatIllegalStateException().as("%s", event).isThrownBy(() -> phase.after(event));
            } else {
                assertThat(phase.after(event)).as("%s", event).isEqualTo(next);
            }
        }
    }
}
