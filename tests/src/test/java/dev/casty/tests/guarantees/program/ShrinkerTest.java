package dev.casty.tests.guarantees.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
    private static Program program(List<Setup> actors, Action... actions) {
        return new Program(Storage.FILE, 7, false, actors, List.of(actions));
    }

    @Test
    void onlyWhatTheFailureNeedsRemains() {
        var inner = new Command.Deliver("b", List.of(new Command.Change(), new Command.Delete()));
        var outer = new Command.Remind("first", 5, false, List.of(inner));
        var failing = program(
                List.of(Setup.plain("a")),
                new Action.Wait(3),
                new Action.Ask(0, "a", List.of(new Command.Stop(), outer)));

        var shrunk = Shrinker.shrink(failing, each -> Printer.asLine(each).contains("Delete"), Duration.ofMinutes(1));

        assertThat(Printer.asLine(shrunk)).isEqualTo("Ask(0, a, (Deliver(b, PLAIN, (Delete))))");
    }

    @Test
    void aProgramIsPrintedAsJava() {
        var program = program(List.of(), new Action.Ask(0, "a", List.of(new Command.Throw(Command.ALWAYS))));

        assertThat(Printer.asTest(program))
                .contains("Storage.FILE, 7L, false,")
                .contains("new Action.Ask(0, \"a\", List.of(new Command.Throw(Command.ALWAYS)))");
    }
}
