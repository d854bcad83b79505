package dev.casty.tests.guarantees.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Seeds;
import dev.casty.tests.guarantees.Checker;
import dev.casty.tests.guarantees.Selection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
    private static Program program(List<Setup> actors, Action... actions) {
        return new Program(Storage.MEMORY, RetryLimit.NONE, 7, false, actors, List.of(actions));
    }

    @Test
    void onlyWhatTheFailureNeedsRemains() {
        var inner = new Command.Deliver("b", List.of(new Command.Change(), new Command.Delete()));
        var outer = new Command.Remind("first", 5, false, List.of(inner));
        var failing = program(
                List.of(Setup.plain("a")),
                new Action.Wait(3),
                new Action.Ask(0, "a", List.of(new Command.Stop(), outer)));

        var shrunk = Shrinker.shrink(failing, each -> Notation.print(each).contains("Delete"), Duration.ofMinutes(1));

        assertThat(Notation.print(shrunk)).isEqualTo("""
            Program(MEMORY, NONE, 7, false, [], [
                Ask(0, "a", [Deliver("b", PLAIN, [Delete()])])
            ])
            """);
    }

    @Test
    void aPrintedProgramIsReadBackUnchanged() {
        Seeds.forEach(40, seed -> {
            var program = new Checker(Selection.ALL).generate(Storage.SHARED, seed);

            assertThat(Notation.parse("# a comment\n" + Notation.print(program)))
                    .isEqualTo(program);
        });
    }
}
