package dev.casty.tests.deliveries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.depth.CapturedLog;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RepeatedAskTest {
    @Actor
    @Durable
    @Keyed("repeater")
    @Prefix("Repeater")
    static final class Repeater {
        record Begin(boolean isOnce) {}

        record AskAndFail(boolean isOnce) {}

        record Count() {}

        int count;

        Repeater(int number) {}

        @On
        void begin(Begin begin, RepeaterContext ctx) {
            ctx.deliverTo(ctx.self()).send(new AskAndFail(begin.isOnce()));
        }

        @On
        void askAndFail(AskAndFail work, RepeaterContext ctx) {
            var other = RepeaterRef.of(ctx, 2);
            int counted = work.isOnce() ? other.once("a").ask(new Count()) : other.ask(new Count());
            throw new IllegalStateException("fails at " + counted);
        }

        @On
        int count(Count request) {
            return ++count;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAskThatEachRetryRepeatsIsReportedOnce(boolean isOnce) {
        try (var log = new CapturedLog()) {
            Simulation.run(1, new MemoryJournal(), sim -> {
                RepeaterRef.of(sim.system(), 1).ask(new Repeater.Begin(isOnce));
                sim.advance(Duration.ofMinutes(1));

                assertThat(sim.system().health().reasons())
                        .filteredOn(each -> each.text().contains("before its own commit"))
                        .hasSize(isOnce ? 0 : 1);
            });

            assertThat(log.lines())
                    .filteredOn(each -> each.contains("before its own commit"))
                    .hasSize(isOnce ? 0 : 1);
        }
    }
}
