package dev.casty.tests.guarantees.execution;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.tests.guarantees.trace.Observation.Released;

/** A local actor that records the plain messages of durable actors, and gives them something to block on. */
@Actor
final class Witness {
    record Notice(int attempt) {}

    record Ignore() {}

    private final World world;

    Witness(@Provided World world) {
        this.world = world;
    }

    @On
    void notice(Notice notice) {
        world.recorder().add(new Released(world.recorder().now(), notice.attempt()));
    }

    @On
    void ignore(Ignore request, ReplyTo<String> never) {}
}
