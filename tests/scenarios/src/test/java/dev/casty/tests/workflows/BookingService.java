package dev.casty.tests.workflows;

import dev.casty.tests.workflows.Trouble.Kind;
import dev.casty.tests.workflows.Troubles.Declined;
import dev.casty.tests.workflows.Troubles.Unavailable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** An idempotent external service. It never forgets an id, and a cancellation blocks a late booking with its id. */
public final class BookingService {
    private record Booking(String run, String leg) {}

    private static volatile BookingService current;

    private final Troubles troubles;
    private final Set<String> usedIds = new HashSet<>();
    private final Map<String, Booking> bookings = new HashMap<>();

    BookingService(Troubles troubles) {
        this.troubles = troubles;
        current = this;
    }

    /** Returns the service of the running simulation. */
    public static BookingService current() {
        return current;
    }

    public void book(String id, String run, String leg) {
        troubles.enter(run, leg);
        boolean isNew = usedIds.add(id);
        if (isNew) {
            bookings.put(id, new Booking(run, leg));
        }
        if (troubles.strikes(run, leg, Kind.LOSES_RESPONSE_AND_REFUSES)) {
            throw isNew ? new Unavailable("no response") : new Declined("duplicate id " + id);
        } else if (!isNew && troubles.strikes(run, leg, Kind.REFUSES_REPETITIONS)) {
            throw new Declined("duplicate id " + id);
        }
        respond(run, leg);
    }

    public void cancel(String id, String run, String leg) {
        troubles.enter(run, Troubles.undoOf(leg));
        usedIds.add(id);
        bookings.remove(id);
        respond(run, Troubles.undoOf(leg));
    }

    /** Cancels under an id of its own, which shares one namespace with those of the bookings. */
    public void cancelOnce(String ownId, String id, String run, String leg) {
        if (!usedIds.contains(ownId)) {
            cancel(id, run, leg);
            usedIds.add(ownId);
        }
    }

    /** Returns the number of bookings for each leg of a run. */
    Map<String, Integer> bookings(String run) {
        var counts = new TreeMap<String, Integer>();
        bookings.values().stream()
                .filter(each -> each.run().equals(run))
                .forEach(each -> counts.merge(each.leg(), 1, Integer::sum));
        return counts;
    }

    private void respond(String run, String target) {
        if (troubles.strikes(run, target, Kind.LOSES_RESPONSES)) {
            throw new Unavailable("no response");
        }
    }
}
