package dev.casty.tests.sagas;

import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Stands for three external services, which deduplicate by id. A cancellation also blocks a late booking. */
final class Agencies {
    final Map<String, String> booked = new TreeMap<>();
    final Set<String> canceled = new TreeSet<>();
    final List<String> log = new ArrayList<>();

    synchronized String book(StepId id, String city) {
        log.add("book " + id.step());
        if (city.equals("no " + id.step())) {
            throw new StepRefusedException("sold out");
        }
        return canceled.contains(id.toString())
                ? ""
                : booked.computeIfAbsent(id.toString(), _ -> id.step() + " in " + city);
    }

    synchronized void cancel(StepId id) {
        log.add("cancel " + id.step());
        canceled.add(id.toString());
        booked.remove(id.toString());
    }

    synchronized long legsOf(String trip) {
        return booked.keySet().stream()
                .filter(each -> each.startsWith("sagas.tour-" + trip + "/"))
                .count();
    }
}
