package dev.casty.runtime.storage.readmodel;

import dev.casty.Health;
import dev.casty.StateException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the actors that a view leaves out because their rows can't be computed. Thread-safe. */
public final class Omissions {
    /** More failures than this are a fault of the release and not of single values, so they fail the whole view. */
    public static final int MAX_ACTORS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(Omissions.class);
    private static final int NAMED_ACTORS = 5;

    private final String view;
    private final InstantSource clock;
    private final NavigableMap<String, Instant> since = new TreeMap<>();
    private final Set<String> logged = new HashSet<>();

    public Omissions(String view, InstantSource clock) {
        this.view = view;
        this.clock = clock;
    }

    /**
     * Adds a failure to those of one scan.
     *
     * @throws StateException if there are too many
     */
    public static void collect(Map<String, RowFailure> failures, String key, RowFailure failure) {
        failures.put(key, failure);
        if (failures.size() > MAX_ACTORS) {
            throw new StateException(
                    "more than " + MAX_ACTORS + " rows can't be computed. For example, " + failure.getMessage(),
                    failure);
        }
    }

    /** Adds actors by their journal keys, and logs those that are new. */
    public synchronized void add(Map<String, RowFailure> failures) {
        failures.forEach((key, failure) -> {
            since.putIfAbsent(key, clock.instant());
            if (logged.add(key)) {
                LOG.warn(
                        "The view {} leaves out {}, so counts and sums lack it. Change or delete the actor, or fix the"
                                + " view method",
                        view,
                        key,
                        failure);
            }
        });
    }

    /** Adds actors whose failures are not known in this process. */
    public synchronized void addKnown(Collection<String> keys) {
        keys.forEach(each -> since.putIfAbsent(each, clock.instant()));
    }

    /** Forgets all other actors. */
    public synchronized void retain(Collection<String> keys) {
        since.keySet().retainAll(new HashSet<>(keys));
        logged.retainAll(since.keySet());
    }

    public synchronized Optional<Health.Reason> health() {
        return since.values().stream()
                .min(Instant::compareTo)
                .map(first -> Health.Reason.warning(
                        "the view " + view + " leaves out actors whose rows can't be computed (" + since.size() + "): "
                                + since.keySet().stream().limit(NAMED_ACTORS).collect(Collectors.joining(", "))
                                + (since.size() > NAMED_ACTORS ? " and others" : ""),
                        first));
    }
}
