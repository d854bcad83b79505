package casty.samples.testing.bugs;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.HashMap;
import java.util.Map;

/** Counts page views. */
@Actor
final class Statistics {
    record Count(String page) {}

    final Map<String, Integer> counts = new HashMap<>();

    @On
    int count(Count visit) {
        return counts.merge(visit.page(), 1, Integer::sum);
    }
}
