package shop;

import dev.casty.annotation.*;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** An external service. The stored calls with numbers from 100 on have no reply yet. */
@Actor
public final class Till {
    public record Charge(Sample sample) {}

    private final World world;

    public Till(@Provided World world) {
        this.world = world;
    }

    @On
    CompletionStage<Sender.Answer> charge(Charge charge, TillContext ctx) {
        int number = charge.sample().number();
        world.ids.put(number, ctx.deliveryId().orElseThrow());
        return CompletableFuture.completedFuture(new Sender.Answer(charge.sample()));
    }
}
