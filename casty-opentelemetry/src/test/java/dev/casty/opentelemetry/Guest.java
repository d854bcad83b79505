package dev.casty.opentelemetry;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** An actor that receives messages from another node. */
@Actor
final class Guest {
    record Enter() {}

    record Knock() {}

    record Stay() {}

    record Fetch() {}

    @On
    void enter(Enter msg) {}

    @On
    Walker.Fetched fetch(Fetch msg) {
        return new Walker.Fetched();
    }

    @On
    void stay(Stay msg) {}

    @On
    void knock(Knock msg) {}
}
