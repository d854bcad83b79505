package dev.casty.tests.budget;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** Is large before it has stored anything. */
@Actor
@Durable
@Keyed("budget.meter")
final class Meter {
    static final int MINUTES = 1_440;

    record Usage(int minute) {}

    long[] perMinute = new long[MINUTES];

    Meter(int number) {}

    @On
    long usage(Usage query) {
        return perMinute[query.minute()];
    }
}
