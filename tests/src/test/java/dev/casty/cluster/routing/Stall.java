package dev.casty.cluster.routing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** An actor with a key of two parts. */
@Actor
@Keyed("stall")
final class Stall {
    record Label() {}

    private final String label;

    Stall(String barn, int number) {
        label = barn + number;
    }

    @On
    String label(Label any) {
        return label;
    }
}
