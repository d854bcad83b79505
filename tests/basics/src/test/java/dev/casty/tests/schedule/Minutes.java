package dev.casty.tests.schedule;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

final class Minutes {
    private Minutes() {}

    /** Returns the whole minutes after one time, up to and including another. */
    static List<Instant> between(Instant after, Instant until) {
        var first = after.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
        return Stream.iterate(first, each -> !each.isAfter(until), each -> each.plusSeconds(60))
                .toList();
    }

    static boolean isEven(Instant minute) {
        return minute.getEpochSecond() % 120 == 0;
    }
}
