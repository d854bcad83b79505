package casty.samples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.CastyTest;
import dev.casty.testkit.Simulation;
import dev.casty.testkit.alone.Alone;
import dev.casty.testkit.alone.Effect;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BasketTest {
    // region alone
    @Test
    void anArticleSetsAReminder() {
        var alone = Alone.with(BasketContext.class);
        var basket = new Basket();

        basket.add(new Basket.Add("teapot"), alone.context());

        assertThat(basket.articles).containsExactly("teapot");
        assertThat(alone.effects())
                .containsExactly(
                        new Effect.Reminds("expiry", Duration.ofMinutes(30), Duration.ZERO, new Basket.Expire()));
    }
    // endregion alone

    // region time
    @CastyTest
    void aBasketIsEmptyHalfAnHourAfterTheLastArticle(Simulation sim) {
        BasketRef basket = sim.actor("basket", BasketRef.spec());
        basket.send(new Basket.Add("teapot"));

        sim.advance(Duration.ofMinutes(29));
        assertThat(basket.ask(new Basket.Articles())).containsExactly("teapot");

        sim.advance(Duration.ofMinutes(1));
        assertThat(basket.ask(new Basket.Articles())).isEmpty();
    }
    // endregion time

    // region journal
    @CastyTest
    void aBasketSurvivesACrash(Simulation sim) {
        sim.actor("basket", BasketRef.spec()).ask(new Basket.Add("teapot"));
        sim.advance(Duration.ofMinutes(10));

        sim.crash();

        BasketRef basket = sim.actor("basket", BasketRef.spec());
        assertThat(basket.ask(new Basket.Articles())).containsExactly("teapot");
        sim.advance(Duration.ofMinutes(20));
        assertThat(basket.ask(new Basket.Articles())).isEmpty();
    }
    // endregion journal
}
