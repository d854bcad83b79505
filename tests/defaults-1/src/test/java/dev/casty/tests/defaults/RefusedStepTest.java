package dev.casty.tests.defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.StepRefusedException;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RefusedStepTest {
    record Place(boolean sends) {}

    record GetMissing() {}

    @Saga
    @Keyed("refused_order")
    @Prefix("RefusedOrder")
    abstract static class Order {
        boolean sends;
        String missing = "";

        Order(int number) {}

        @Start
        void place(Place order) {
            sends = order.sends();
        }

        @Step
        void check(RefusedOrderContext ctx) {
            missing = "teapot";
            if (sends) {
                ctx.self().send(new GetMissing());
            }
            throw new StepRefusedException("out of stock");
        }

        @On
        String missing(GetMissing query) {
            return missing;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedStepKeepsItsFieldsUnlessItHasSentSomething(boolean sends) {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var order = RefusedOrderRef.of(sim.system(), 1);
            order.ask(new Place(sends));
            sim.advance(Duration.ofSeconds(1));

            assertThat(order.ask(new GetMissing())).isEqualTo(sends ? "" : "teapot");
        });
    }
}
