package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests how often a delivery that keeps failing restarts its receiver. */
class FailingEffectsTest {
    @Test
    void laterAttemptsRollBackInPlaceBetweenRestartsAtGrowingIntervals() {
        World.run((simulation, world) -> {
            var shop = ShopRef.of(simulation.system(), "1");
            shop.ask(new Shop.Open()); // from now on, its start hook registers a callback
            shop.ask(new Shop.Order());

            simulation.advance(Duration.ofSeconds(50));
            assertThat(world.count("restock fails")).isGreaterThan(5);
            assertThat(world.count("shop starts")).as("after the first failure").isEqualTo(2);

            simulation.advance(Duration.ofMinutes(59));
            assertThat(world.count("shop starts"))
                    .as("after 1, 4 and 16 more minutes")
                    .isEqualTo(5);

            simulation.advance(Duration.ofHours(3));
            assertThat(world.count("shop starts"))
                    .as("after one more each hour")
                    .isEqualTo(8);

            world.isBroken = false;
            simulation.advance(Duration.ofMinutes(1));
            assertThat(shop.ask(new Shop.Close())).isEqualTo(1_100);
        });
    }

    @Test
    void workThatStartsBetweenTwoAttemptsSurvivesThem() {
        World.run((simulation, world) -> {
            var shop = ShopRef.of(simulation.system(), "1");
            shop.ask(new Shop.Order());
            simulation.advance(Duration.ofMinutes(2));
            long failures = world.count("restock fails");

            shop.ask(new Shop.Open());
            simulation.advance(Duration.ofSeconds(80));

            assertThat(world.count("restock fails")).isGreaterThan(failures);
            assertThat(world.log).contains("earlier timer", "clerk ticks").doesNotContain("clerk stops");
        });
    }

    @Test
    void everyAttemptRestartsAnActorWithDerivedFields() {
        World.run((simulation, world) -> {
            var ledger = LedgerRef.of(simulation.system(), "1");
            ledger.ask(new Ledger.Import());
            simulation.advance(Duration.ofSeconds(50));

            assertThat(ledger.ask(new Ledger.Book(1))).isEqualTo(1);
            assertThat(world.count("ledger starts")).isGreaterThan(5).isEqualTo(1 + world.count("import fails"));
        });
    }
}
