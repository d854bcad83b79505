package dev.casty.tests.telemetry.other;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** Has the name and an operation of an actor in another package. */
@Actor(methods = true)
public final class Locker {
    public Locker() {}

    @On
    public int count() {
        return 0;
    }
}
