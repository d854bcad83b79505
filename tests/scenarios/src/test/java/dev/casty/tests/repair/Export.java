package dev.casty.tests.repair;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;

/** A follower that is not durable. */
@Actor
@Keyed("sales-export")
final class Export {
    private final World world;

    Export(@Provided World world) {
        this.world = world;
    }

    @On
    @Retry(initialBackoff = "1h")
    void export(Shop.Sold event) {
        world.check(event.cents());
        world.exported.add(event.cents());
    }
}
