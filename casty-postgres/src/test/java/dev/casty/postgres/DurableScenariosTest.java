package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests the guarantees of durable actors in a single system on PostgreSQL. {@link KillsInTurnTest} and
 * {@link CrashTest} cover killed processes.
 */
class DurableScenariosTest {
    private final PostgresJournal journal = TestDatabase.journal();

    private ActorSystem system() {
        return ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(journal)
                .build();
    }

    private static BasketRef basket(ActorSystem system) {
        return system.actor("basket", BasketRef.spec());
    }

    @Test
    void everyKindOfFieldAndTheBehaviorAreRecovered() {
        String before;
        try (var system = system()) {
            basket(system).ask(new Basket.Fill(7));
            basket(system).ask(new Basket.Fill(8));
            before = basket(system).ask(new Basket.Read());
            basket(system).ask(new Basket.Close());
        }
        try (var system = system()) {
            assertThat(basket(system).ask(new Basket.Read())).isEqualTo("closed");
            basket(system).ask(new Basket.Reopen());
            assertThat(basket(system).ask(new Basket.Read())).isEqualTo(before).contains("head7, head8");
        }
    }

    @Test
    void aFailedHandlersChangesAreDiscarded() {
        try (var system = system()) {
            basket(system).ask(new Basket.Fill(7));
            var before = basket(system).ask(new Basket.Read());
            assertThatThrownBy(() -> basket(system).ask(new Basket.FillAndFail(8)))
                    .isInstanceOf(ActorFailedException.class)
                    .hasMessageContaining("out of 8");
            assertThat(basket(system).ask(new Basket.Read())).isEqualTo(before);
        }
    }
}
