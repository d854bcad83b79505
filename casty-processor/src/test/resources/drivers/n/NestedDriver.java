package n;

import static dev.casty.processor.driver.FakeRuntime.dispatch;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.processor.driver.FakeRuntime;
import dev.casty.spi.Handlers;
import org.junit.jupiter.api.Test;

class NestedDriver {
    @Test
    void nestedActorsAreNamedAfterTheirEnclosingClasses(ActorSystem system) {
        assertThat(system.actor(Outer_Deep_WorkerRef.spec()).ask(new Outer.Shared()))
                .isZero();
        assertThat(Outer_Deep_WorkerDispatch.TYPE.name()).isEqualTo("Outer.Deep.Worker");
    }

    @Test
    void behaviorsMayBeNestedAtAnyDepth() throws Throwable {
        var runtime = new FakeRuntime();
        var context = Outer_CartDispatch.TYPE.context(runtime.cell());

        dispatch(Outer_CartDispatch.TYPE.handlers(), new Outer.Cart(), new Outer.Cart.Add("tea"), context);
        dispatch(Outer_CartDispatch.CLOSED, new Outer.Cart.Closed(), new Outer.Shared(), context);

        assertThat(runtime.calls())
                .extracting(become -> ((Handlers<?>) become.getLast()).name())
                .containsExactly("Outer.Cart.Closed", "Outer.Cart.Closed.Deeper.Still");
    }
}
