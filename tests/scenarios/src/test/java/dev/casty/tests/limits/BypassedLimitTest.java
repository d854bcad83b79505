package dev.casty.tests.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Limit;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.depth.CapturedLog;
import dev.casty.testkit.Simulation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BypassedLimitTest {
    @Actor
    @Prefix("Pager")
    static final class Pager {
        record Page() {}

        record Ping() {}

        @On
        @Limit(name = "pager", concurrent = 1)
        void page(Page page) {}

        @On
        void ping(Ping ping) {}
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstMessageWithoutAPermitIsLogged(boolean asks) {
        try (var log = new CapturedLog()) {
            Simulation.run(1, sim -> {
                var pager = sim.system().actor("pager", PagerRef.spec());
                pager.ask(new Pager.Ping());
                for (int page = 0; page < 2; page++) {
                    if (asks) {
                        pager.ask(new Pager.Page());
                    } else {
                        pager.send(new Pager.Page());
                    }
                }
                sim.runUntilIdle();
            });

            assertThat(log.lines())
                    .filteredOn(each -> each.contains("without a permit"))
                    .singleElement()
                    .asString()
                    .contains("Pager.Page");
        }
    }
}
