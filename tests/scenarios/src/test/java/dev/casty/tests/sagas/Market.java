package dev.casty.tests.sagas;

import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** The faults of the tills, and an external service that deduplicates by id. */
final class Market {
    /** The fate of a request to the service. */
    enum Fault {
        LOSE_RESPONSE,
        REFUSE
    }

    /** For the tills, which must have no {@code @Provided} dependency. Tests run one at a time. */
    private static final AtomicReference<Market> CURRENT = new AtomicReference<>();

    final Set<String> failing = new HashSet<>();
    final Set<String> closed = new HashSet<>();
    final Set<String> booked = new HashSet<>();
    final List<String> requests = new ArrayList<>();
    final Deque<Fault> faults = new ArrayDeque<>();

    static Market install() {
        var market = new Market();
        CURRENT.set(market);
        return market;
    }

    static Market current() {
        return Objects.requireNonNull(CURRENT.get());
    }

    void book(StepId id) {
        requests.add(id.toString());
        var fault = faults.poll();
        if (fault == Fault.REFUSE) {
            throw new StepRefusedException("the offer has expired");
        }
        booked.add(id.toString());
        if (fault == Fault.LOSE_RESPONSE) {
            throw new IllegalStateException("read timed out");
        }
    }

    void cancel(StepId id) {
        requests.add(id.forUndo().toString());
        booked.remove(id.toString());
    }
}
