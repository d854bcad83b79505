package i;

import static dev.casty.processor.driver.FakeRuntime.call;
import static dev.casty.processor.driver.FakeRuntime.dispatch;
import static org.assertj.core.api.Assertions.assertThat;

import base.Auditing;
import base.Base;
import dev.casty.ActorSystem;
import dev.casty.processor.driver.FakeRuntime;
import dev.casty.spi.Outcome;
import org.junit.jupiter.api.Test;

class InheritedDriver {
    @Test
    void handlersAreInheritedFromSuperclassesAndInterfaces(ActorSystem system) {
        var cart = system.actor(CartRef.spec());

        assertThat(cart.ask(new Cart.Add("tea"))).isEqualTo(1);
        assertThat(cart.ask(new Base.Ping())).isEmpty();
        assertThat(cart.ask(new Auditing.Audit())).isEqualTo("Cart" + cart.path());
    }

    @Test
    void behaviorsInheritHandlers() throws Throwable {
        var context = CartDispatch.TYPE.context(new FakeRuntime().cell());
        var iced = new Cart.Iced();

        assertThat(dispatch(CartDispatch.ICED, iced, new Cart.Add("tea"), context))
                .isEqualTo(0);
        assertThat(dispatch(CartDispatch.ICED, iced, new Auditing.Audit(), context))
                .isEqualTo(context.self().path());
        assertThat(dispatch(CartDispatch.ICED, iced, new Base.Ping(), context)).isEqualTo(Outcome.UNHANDLED);
    }

    @Test
    void hooksAreInherited() throws Throwable {
        var runtime = new FakeRuntime();
        var context = CartDispatch.TYPE.context(runtime.cell());
        var cart = new Cart();

        CartDispatch.TYPE.start(cart, context);
        CartDispatch.TYPE.stop(cart, context);

        assertThat(runtime.calls()).containsExactly(call("unstashAll"));
        assertThat(cart.stopped).isTrue();
    }
}
