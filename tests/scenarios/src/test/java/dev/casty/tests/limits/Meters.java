package dev.casty.tests.limits;

import dev.casty.ActorSystem;
import dev.casty.telemetry.Figure;

final class Meters {
    private Meters() {}

    /** Returns the sum of a meter over all of its tags. */
    static double figure(ActorSystem system, String name) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals(name))
                .mapToDouble(Figure::value)
                .sum();
    }
}
