package dev.casty.tests.guarantees.pools;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.tests.guarantees.execution.Client;
import dev.casty.tests.guarantees.execution.World;
import dev.casty.tests.guarantees.program.Program;

/** Asks the pool to add one order to the {@link Tally}, which must succeed only if the handler is not retried. */
@Actor
@Durable
@Keyed(value = Program.SHOP + "clerk", idle = "3s")
public final class Clerk {
    public record Order() {}

    /** Delivers an {@link Order} to the same actor. */
    public record Defer() {}

    private final int order;
    private final World world;

    Clerk(int order, @Provided World world) {
        this.order = order;
        this.world = world;
    }

    @On
    int order(Order request, ClerkContext ctx) {
        return PressPool.of(ctx).ask(new Press.Count(world.jobs().next(), order), Client.ASK_TIMEOUT);
    }

    @On
    void defer(Defer request, ClerkContext ctx) {
        ctx.deliverTo(ctx.self()).send(new Order());
    }
}
