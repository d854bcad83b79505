package dev.casty.tests.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The examples of {@code docs/guide/keyed-actors.md} and {@code docs/guide/persistence.md}. */
class KeysOfTheGuideTest {

    private static void shop(ActorSystem system) {
        CartRef cart = CartRef.of(system, "ada");
        cart.ask(new Cart.Add("teapot"));

        // region find
        Optional<CartRef> existing = CartRef.find(system, "bob");
        long carts = CartRef.all(system).count();
        // endregion find

        assertThat(cart.ask(new Cart.GetItems())).containsExactly("teapot");
        assertThat(existing).isEmpty();
        assertThat(carts).isOne();
    }

    @Test
    void eachKeyHasItsOwnActor() {
        try (var system = ActorSystem.create()) {
            // region of
            VisitCounterRef.of(system, "teapots").visit();
            int visits = VisitCounterRef.of(system, "teapots").visit(); // 2
            // endregion of

            assertThat(visits).isEqualTo(2);
            assertThat(VisitCounterRef.of(system, "kettles").visit()).isOne();
        }
    }

    @Test
    void theExamplesRunInALocalSystem() {
        try (var system = ActorSystem.builder().journal(new MemoryJournal()).build()) {
            shop(system);
        }
    }

    @Test
    @Slow
    void theExamplesRunOnADevelopmentNodeWithoutFounders() {
        try (var node = ClusterSystem.start(
                ClusterConfig.local().port(0).journal(new MemoryJournal()).build())) {
            shop(node);
        }
    }
}
