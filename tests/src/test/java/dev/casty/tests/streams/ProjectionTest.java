package dev.casty.tests.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.InvalidKeyException;
import dev.casty.SystemEvent;
import dev.casty.depth.Depth;
import dev.casty.journal.MemoryJournal;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.telemetry.StuckEffect;
import dev.casty.testkit.Simulation;
import dev.casty.testkit.alone.Alone;
import dev.casty.testkit.alone.Effect;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Read models that follow the events of shopping carts. */
class ProjectionTest {
    private static final List<String> CUSTOMERS = List.of("ada", "bo/b ü", "o'neil");
    private static final List<String> ARTICLES = List.of("tea", "rye bread");

    @ParameterizedTest
    @EnumSource
    void theReadModelsAgreeWithTheCartsAfterCrashes(Storage storage) {
        Nodes.run(storage, Depth.of(1, storage == Storage.FILE ? 50 : 6, 1_000), ProjectionTest::shop);
    }

    private static void shop(Nodes nodes) {
        var warehouse = new Warehouse();
        nodes.provide(Warehouse.class, warehouse);
        var random = new SplittableRandom(nodes.seed());
        CartRef.of(nodes.get(0), "ada").ask(new Cart.Add("tea", 1));
        for (int order = 1; order <= 30; order++) {
            CartRef.of(nodes.get(random.nextInt(Nodes.COUNT)), CUSTOMERS.get(random.nextInt(CUSTOMERS.size())))
                    .send(new Cart.Add(ARTICLES.get(random.nextInt(ARTICLES.size())), order));
            nodes.advance(Duration.ofMillis(random.nextInt(4)));
            if (order % 10 == 0) {
                warehouse.setDown(random.nextInt(3) == 0);
                nodes.bounce(random.nextInt(Nodes.COUNT), random.nextInt(3) == 0);
            }
        }
        warehouse.setDown(false);
        nodes.advance(Duration.ofSeconds(45));

        var sold = new HashMap<String, Integer>();
        for (var customer : CUSTOMERS) {
            var cart = CartRef.of(nodes.get(0), customer);
            cart.ask(new Cart.Items()).forEach((article, pieces) -> sold.merge(article, pieces, Integer::sum));
            var emitted = nodes.follow(cart.events(EventPosition.START));
            nodes.advance(Duration.ofMillis(500));
            assertThat(warehouse.eventsOf(customer)).isEqualTo(emitted.received());
        }
        assertThat(sold).isNotEmpty();
        for (var article : ARTICLES) {
            assertThat(PopularityRef.of(nodes.get(1), article).ask(new Popularity.Pieces()))
                    .isEqualTo(sold.getOrDefault(article, 0));
        }
    }

    @Test
    void anEventIsNeverDeadLetteredAndShowsAsStuck() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var warehouse = new Warehouse();
            simulation.provide(Warehouse.class, warehouse);
            warehouse.setDown(true);
            CartRef.of(simulation.system(), "ada").ask(new Cart.Add("tea", 2));

            simulation.advance(Duration.ofMinutes(5));
            assertThat(simulation.system().inspector().stuckEffects())
                    .extracting(StuckEffect::receiver)
                    .containsExactlyInAnyOrder("/popularity-tea", "/exporter-ada");
            warehouse.setDown(false);
            simulation.advance(Duration.ofMinutes(1));

            assertThat(PopularityRef.of(simulation.system(), "tea").ask(new Popularity.Pieces()))
                    .isEqualTo(2);
            assertThat(simulation.events().received(SystemEvent.DeadLetter.class))
                    .isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void followersGetTheEventsOfADeletingHandler(Storage storage) {
        Nodes.run(storage, nodes -> {
            var warehouse = new Warehouse();
            nodes.provide(Warehouse.class, warehouse);
            var cart = CartRef.of(nodes.get(0), "ada");
            cart.send(new Cart.Add("tea", 2));
            cart.ask(new Cart.Abandon());

            nodes.advance(Duration.ofSeconds(15));

            assertThat(warehouse.eventsOf("ada")).containsExactly(new Cart.Added("tea", 2), new Cart.Abandoned());
        });
    }

    @Test
    void anEventWithAnInvalidFollowerKeyFailsItsHandler() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            simulation.provide(Warehouse.class, new Warehouse());
            var cart = CartRef.of(simulation.system(), "ada");

            assertThatThrownBy(() -> cart.ask(new Cart.Add("", 1))).hasCauseInstanceOf(InvalidKeyException.class);

            assertThat(cart.ask(new Cart.Items())).isEmpty();
            simulation.follow(cart.events(EventPosition.START)).expectNothing(Duration.ofSeconds(1));
        });
    }

    @Test
    void anEmitterCanBeTestedWithoutASystem() {
        var alone = Alone.with(CartContext.class, "basket-ada");

        new Cart("ada").add(new Cart.Add("tea", 2), alone.context());

        var added = new Cart.Added("tea", 2);
        var position = alone.context().position();
        assertThat(alone.events()).containsExactly(added);
        assertThat(position.number()).isOne();
        assertThat(alone.effects())
                .contains(
                        new Effect.Delivered("/popularity-tea", added),
                        new Effect.Delivered("/exporter-ada", new Emitted<>("/basket-ada", position, added)));
    }

    @Test
    void aFakeTakesThePlaceOfAFollower() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            simulation.provide(Warehouse.class, new Warehouse());
            var popularity = simulation.fake("popularity-tea", PopularityRef.class);

            CartRef.of(simulation.system(), "ada").ask(new Cart.Add("tea", 2));

            popularity.expect(new Cart.Added("tea", 2));
            popularity.expectNothing(Duration.ofMinutes(1));
        });
    }
}
