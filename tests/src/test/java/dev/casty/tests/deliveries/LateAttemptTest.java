package dev.casty.tests.deliveries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.MemoryJournal;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.failure.AttemptOutcome;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Plays the sender of a delivery, because a network too rarely holds an attempt back for so long. */
class LateAttemptTest {
    private final List<AttemptOutcome> outcomes = new ArrayList<>();

    private static CourierRef courier(Simulation simulation) {
        return simulation.system().actor("courier", CourierRef.spec());
    }

    private void attempt(Simulation simulation, boolean isGivenUp) {
        var courier = courier(simulation);
        new DeliveredMessage(
                        new Courier.Answer(),
                        (ActorEndpoint) courier.target(),
                        new DeliveryPosition(7, 1, 0, -1, null, isGivenUp, null, 0),
                        new EventBus("sender", () -> 0, task -> {}),
                        (message, outcome) -> outcomes.add(outcome))
                .transmit();
        simulation.advance(Duration.ofSeconds(1));
    }

    @Test
    void anAttemptThatArrivesAfterItsDeliveryWasGivenUpIsNotHandledEvenAfterARestart() {
        var journal = new MemoryJournal();
        Simulation.run(1, journal, simulation -> {
            courier(simulation).ask(new Courier.Answer());
            attempt(simulation, true);
        });

        Simulation.run(2, journal, simulation -> {
            attempt(simulation, false);

            assertThat(courier(simulation).ask(new Courier.Look()).answers()).isEqualTo(1);
        });
        assertThat(outcomes).hasSize(2).allMatch(each -> each.isRejected(AttemptOutcome.Reason.GIVEN_UP));
    }
}
