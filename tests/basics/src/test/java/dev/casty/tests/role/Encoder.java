package dev.casty.tests.role;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** An actor with a role that is spawned by name. */
@Actor(methods = true, role = "gpu")
final class Encoder {
    record Receipt(String node, int number) {}

    private int count;

    @On
    Receipt encode(EncoderContext ctx) {
        return new Receipt(ctx.system().name(), ++count);
    }
}
