package dev.casty.tests.strict;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

/** A helper that is not durable. */
@Actor(refusals = IllegalArgumentException.class)
@Keyed("clerk")
final class Clerk {
    record Run() {}

    record Reverse() {}

    private final Script script;

    Clerk(String name, @Provided Script script) {
        this.script = script;
    }

    @On
    void run(Run order, ClerkContext ctx) {
        script.errand.accept(ctx);
    }

    @On
    void reverse(Reverse order, ClerkContext ctx) {
        script.reversal.accept(ctx);
    }
}
