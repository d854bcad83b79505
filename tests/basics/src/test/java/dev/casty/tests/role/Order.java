package dev.casty.tests.role;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Provided;
import java.util.ArrayList;
import java.util.List;

/** A durable actor that reaches the role by a call. */
@Actor(methods = true)
@Durable
@Keyed("order")
final class Order {
    List<Integer> renderedOn = new ArrayList<>();
    private final transient String id;

    Order(String id, @Provided Host host) {
        this.id = id;
        host.started(Order.class);
    }

    @On
    void place(OrderContext ctx) {
        ctx.call(RendererRef.of(ctx, id), new RendererOp.Render());
    }

    @OnResult(Renderer.class)
    void rendered(RendererOp.Render call, Result<Integer> result) {
        renderedOn.add(result instanceof Result.Done<Integer>(var node) ? node : -1);
    }

    @On
    List<Integer> renderedOn() {
        return List.copyOf(renderedOn);
    }
}
