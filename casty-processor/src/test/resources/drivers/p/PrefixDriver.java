package p;

import static dev.casty.processor.driver.FakeRuntime.call;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.processor.driver.FakeRuntime;
import org.junit.jupiter.api.Test;
import p.q.Customer;
import p.q.CustomerRef;

class PrefixDriver {
    @Test
    void aPrefixNamesTheGeneratedClasses(ActorSystem system) {
        var cartRuntime = new FakeRuntime();
        var logRuntime = new FakeRuntime();
        ShopCartRef cart = cartRuntime.ref(ShopCartDispatch.TYPE);
        var everybody = EverybodyRef.of(cart, logRuntime.ref(Shop_LogDispatch.TYPE));

        system.actor(CustomerRef.spec(cart, everybody)).ask(new Customer.Buy("tea"));

        assertThat(cartRuntime.calls()).containsExactly(call("tell", new Shop.Cart.Add("tea")));
        assertThat(logRuntime.calls()).containsExactly(call("tell", new Shop.Log.Line("tea")));
        assertThat(ShopCartDispatch.TYPE.name()).isEqualTo("Shop.Cart");
    }
}
