package dev.casty.tests.guarantees.execution;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

/** A short-lived actor that stands in for an application thread, for a call that may block indefinitely. */
@Actor
final class Caller {
    record Run(int task) {}

    private final World world;

    Caller(@Provided World world) {
        this.world = world;
    }

    @On
    void run(Run run, CallerContext ctx) {
        world.runTask(run.task());
        ctx.stop();
    }
}
