package dev.casty.tests.guarantees.execution;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.trace.Observation.Called;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The non-durable actor that calls the simulated external system. */
@Actor
final class Gateway {
    record BlockingCall(int effect, Peers peers) implements Tracked {}

    record StageCall(int effect, Peers peers) implements Tracked {}

    record OneWayCall(int effect) implements Tracked {}

    private final World world;

    Gateway(@Provided World world) {
        this.world = world;
    }

    @On
    Worker.Reply blocking(BlockingCall call, GatewayContext ctx) {
        if (!succeeds(call, ctx)) {
            throw new InjectedFailure(true);
        }
        return new Worker.Reply(call.effect(), call.peers());
    }

    @On
    CompletionStage<Worker.Reply> stage(StageCall call, GatewayContext ctx) {
        return succeeds(call, ctx)
                ? CompletableFuture.completedFuture(new Worker.Reply(call.effect(), call.peers()))
                : CompletableFuture.failedFuture(new InjectedFailure(true));
    }

    @On
    void oneWay(OneWayCall call, GatewayContext ctx) {
        if (!succeeds(call, ctx)) {
            throw new InjectedFailure(true);
        }
    }

    private boolean succeeds(Tracked call, GatewayContext ctx) {
        var recorder = world.recorder();
        var command = (Command.Call) recorder.effect(call.effect()).command();
        boolean succeeds = !world.callFails(call.effect(), command.failures());
        recorder.add(new Called(recorder.now(), call.effect(), ctx.deliveryId().orElse(""), succeeds));
        return succeeds;
    }
}
