package dev.casty.tests.guarantees.actors;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.tests.guarantees.execution.InjectedFailure;
import dev.casty.tests.guarantees.execution.World;
import dev.casty.tests.guarantees.program.Program;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The non-durable actor that calls the simulated external system. */
@Actor
final class Gateway {
    record BlockingCall(int effect, Peers peers) {}

    record StageCall(int effect, Peers peers) {}

    record OneWayCall(int effect) {}

    private final World world;
    private final int instance;

    Gateway(@Provided World world) {
        this.world = world;
        instance = world.nextCaller();
    }

    @On
    Worker.Reply blocking(BlockingCall call, GatewayContext ctx) {
        if (!succeeds(call.effect(), ctx)) {
            throw new InjectedFailure(true);
        }
        return new Worker.Reply(call.effect(), call.peers());
    }

    @On
    CompletionStage<Worker.Reply> stage(StageCall call, GatewayContext ctx) {
        return succeeds(call.effect(), ctx)
                ? CompletableFuture.completedFuture(new Worker.Reply(call.effect(), call.peers()))
                : CompletableFuture.failedFuture(new InjectedFailure(true));
    }

    @On
    void oneWay(OneWayCall call, GatewayContext ctx) {
        if (!succeeds(call.effect(), ctx)) {
            throw new InjectedFailure(true);
        }
    }

    private boolean succeeds(int effect, GatewayContext ctx) {
        return world.call(Program.GATEWAY, instance, effect, ctx.deliveryId().orElse(""));
    }
}
