package dev.casty.benchmarks.fork;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AlternationTest {
    @Test
    void aFailedForkDoesNotAffectTheOthers() throws InterruptedException {
        var outcomes = Alternation.run(Map.of("bad", fork("x"), "good", fork("7")));

        assertThat(outcomes.get("bad"))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains("NumberFormatException");
        assertThat(outcomes.get("good")).isEqualTo(new Outcome.Measured(List.of(new Reading("value", 7)), false));
    }

    private static ForkedJvm fork(String value) {
        return new ForkedJvm("test-" + value, List.of(), Program.class, List.of(value), Duration.ofMinutes(5));
    }

    static final class Program {
        public static void main(String[] args) throws IOException {
            ParentJvm.report(new WarmUp(Duration.ZERO, () -> 0));
            ParentJvm.awaitTurn();
            int value = Integer.parseInt(args[0]);
            ParentJvm.awaitTurn();
            new Reading("value", value).print();
        }
    }
}
