package dev.casty.tests.shared;

import dev.casty.ActorSystem;
import dev.casty.telemetry.Figure;

public final class Figures {
    private Figures() {}

    /** Adds up a meter over all of its tags. */
    public static double sum(ActorSystem system, String name) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals(name))
                .mapToDouble(Figure::value)
                .sum();
    }
}
