package dev.casty.benchmarks.carts;

import dev.casty.benchmarks.subject.Subject;
import java.time.Duration;

/** The access patterns, which {@link CartTraffic} generates. */
public enum CartLoad {
    BUSY("1,000 busy carts"),
    READS("Nine reads per change"),
    NEW("A new cart per call"),
    COLD("A cart not in memory"),
    HOT("One hot cart"),
    /** Like {@link #BUSY}, with the database on another machine. */
    DISTANT("Busy, 1 ms per round trip");

    private final String title;

    CartLoad(String title) {
        this.title = title;
    }

    /** Returns the label used in result tables. */
    public String title() {
        return title;
    }

    /** Returns the time that is added to each round trip to the database. */
    Duration roundTrip() {
        return Duration.ofMillis(this == DISTANT ? 1 : 0);
    }

    boolean appliesTo(Subject subject) {
        return this != DISTANT || subject.usesDatabase();
    }
}
