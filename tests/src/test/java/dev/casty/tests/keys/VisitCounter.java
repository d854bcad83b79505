package dev.casty.tests.keys;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

// region counter
/** Counts the visits to one page of the shop. */
@Actor(methods = true)
@Keyed("visits")
final class VisitCounter {
    final String page;
    private int visits;

    VisitCounter(String page) {
        this.page = page;
    }

    @On
    int visit() {
        return ++visits;
    }
}
// endregion counter
