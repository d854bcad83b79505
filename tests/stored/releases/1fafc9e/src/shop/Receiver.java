package shop;

import dev.casty.annotation.*;
import java.util.ArrayList;
import java.util.List;

/**
 * Records every delivery, including repetitions. The stored negative numbers are dead letters, and those from 100 on
 * are stashed.
 */
@Actor
@Durable
public final class Receiver {
    public record Take(Sample sample) {}

    public record Read() {}

    private final String label;
    private final World world;
    List<String> taken = new ArrayList<>();

    public Receiver(String label, @Provided World world) {
        this.label = label;
        this.world = world;
    }

    @On
    void take(Take take, ReceiverContext ctx) {
        int number = take.sample().number();
        world.ids.put(number, ctx.deliveryId().orElseThrow());

        taken.add(take.sample().checked());
        world.seen.add(ctx.self().path() + " " + label + " " + taken.getLast());
    }

    @On
    List<String> read(Read question) {
        return List.copyOf(taken);
    }
}
