package dev.casty.postgres;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;

/** An outbox receiver that is down until it is opened. It counts documents that are repeated or out of order. */
@Actor
@Durable
@Keyed("archive")
final class Archive {
    record Store(int number, byte[] document) {}

    record Open() {}

    record GetTotals() {}

    record Totals(int stored, int misplaced) {}

    boolean isOpen;
    int stored;
    int misplaced;

    Archive(String name) {
        isOpen = !name.startsWith("down");
    }

    @On
    @Retry(timeLimit = "1h", initialBackoff = "1s", maxBackoff = "10s", abortOn = IllegalArgumentException.class)
    void store(Store order) {
        if (!isOpen) {
            throw new IllegalStateException("the archive is down");
        } else if (order.number() < 0) {
            throw new IllegalArgumentException("number must not be negative");
        }
        misplaced += order.number() == stored++ ? 0 : 1;
    }

    @On
    void open(Open order) {
        isOpen = true;
    }

    @On
    Totals totals(GetTotals query) {
        return new Totals(stored, misplaced);
    }
}
