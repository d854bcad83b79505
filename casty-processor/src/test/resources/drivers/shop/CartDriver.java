package shop;

import static dev.casty.processor.driver.Wire.assertRoundTrips;
import static dev.casty.processor.driver.Wire.copyFactory;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import org.junit.jupiter.api.Test;

class CartDriver {
    @Test
    void aBehaviorHandlesMessagesUntilItIsRemoved(ActorSystem system) {
        var cart = system.actor(CartRef.spec("ada"));
        cart.send(new CartMessage.AddItem("tea", 2.5));
        assertThat(cart.ask(new CartMessage.GetTotal())).isEqualTo(2.5);

        cart.ask(new CartMessage.Checkout());
        cart.ask(new CartMessage.AddItem("ignored", 1));
        assertThat(cart.ask(new CartMessage.GetTotal())).isEqualTo(-1);

        cart.ask(new CartMessage.Reopen());
        assertThat(cart.askAsync(new CartMessage.GetTotal()).join()).isEqualTo(2.5);
    }

    @Test
    void messagesAndConstructorArgumentsRoundTrip() throws Throwable {
        assertRoundTrips(CartDispatch.TYPE, new CartMessage.AddItem("tea", 2.5), new CartMessage.Reopen());
        assertThat(copyFactory(CartDispatch.TYPE, CartRef.spec("ada")).create().userId)
                .isEqualTo("ada");
    }
}
