package dev.casty.cluster.routing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;

/** An actor with one constructor argument. */
@Actor
final class Trough {
    record Size() {}

    private final int litres;

    Trough(int litres) {
        this.litres = litres;
    }

    @On
    int size(Size any) {
        return litres;
    }
}
