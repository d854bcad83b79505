package dev.casty.tests.turns;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.OnStop;
import dev.casty.annotation.Provided;
import java.time.Duration;

/** A child that logs its start, its stop and a tick every minute. */
@Actor
final class Clerk {
    record Tick() {}

    private final String name;
    private final World world;

    Clerk(String name, @Provided World world) {
        this.name = name;
        this.world = world;
    }

    @OnStart
    void start(ClerkContext ctx) {
        world.log.add(name + " starts");
        ctx.tick(Duration.ofMinutes(1), new Tick());
    }

    @OnStop
    void stop() {
        world.log.add(name + " stops");
    }

    @On
    void tick(Tick tick) {
        world.log.add(name + " ticks");
    }
}
