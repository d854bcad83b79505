package dev.casty.tests.names;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Counts its greetings, and stops on request. */
@Actor
final class Guest {
    record Greet() {}

    record Leave() {}

    private int greetings;

    @On
    int greet(Greet greeting) {
        return ++greetings;
    }

    @On
    void leave(Leave command, GuestContext ctx) {
        ctx.stop();
    }
}
