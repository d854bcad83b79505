package dev.casty.tests.budget;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A keyed actor that would lose its state if it left memory. */
@Actor
@Keyed("budget.session")
final class Session {
    record Visit() {}

    int visits;

    Session(int number) {}

    @On
    int visit(Visit order) {
        return ++visits;
    }
}
