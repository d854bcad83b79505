package shop;

import dev.casty.annotation.*;
import dev.casty.stream.Emitted;

/** A non-durable follower, keyed like the emitter. */
@Actor
@Keyed("exporter")
public final class Exporter {
    private final String owner;
    private final World world;

    Exporter(String owner, @Provided World world) {
        this.owner = owner;
        this.world = world;
    }

    @On
    void export(Emitted<Wallet.Event> emitted) {
        if (emitted.event() instanceof Wallet.Credited event) {
            world.attempt(
                    "export",
                    event.cents(),
                    owner + " " + emitted.emitter().replaceAll(".*:/", "/") + " "
                            + emitted.position().text());
        }
    }
}
