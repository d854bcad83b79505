package dev.casty.runtime.actor.event;

import dev.casty.Health;
import dev.casty.runtime.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Reports code that may lose or duplicate data, where Casty can't decide whether it does. Each class gets one log line and one
 * health warning for each kind of hazard, at its first occurrence. Only a new release fixes the code, so the warning lasts as
 * long as the system. Thread-safe.
 */
public final class Hazards {
    /** The names of classes may come from other nodes. */
    private static final int MAX_REPORTS = 1_000;

    private final Map<Key, Health.Reason> reports = new ConcurrentHashMap<>();
    private final SystemEventLog log;
    private final Clock clock;

    private record Key(String actorClass, Hazard hazard) {}

    Hazards(SystemEventLog log, Clock clock) {
        this.log = log;
        this.clock = clock;
    }

    /** {@code occurrence} is a sentence without its period. It names actors, classes and fields, but no values. */
    public void report(Class<?> actorClass, Hazard hazard, Supplier<String> occurrence) {
        report(actorClass.getName(), hazard, occurrence);
    }

    /** Reports a class that this node may lack. */
    public void report(String actorClass, Hazard hazard, Supplier<String> occurrence) {
        var key = new Key(actorClass, hazard);
        if (!reports.containsKey(key) && reports.size() < MAX_REPORTS) {
            var text = SystemEventLog.oneLine(
                    actorClass + " " + hazard.consequence() + ": " + occurrence.get() + ". " + hazard.fix());
            if (reports.putIfAbsent(key, Health.Reason.warning(text, clock.instant())) == null) {
                log.warn(text);
            }
        }
    }

    /** Returns the warnings, oldest first. */
    public List<Health.Reason> warnings() {
        return reports.values().stream()
                .sorted(Comparator.comparing(Health.Reason::since).thenComparing(Health.Reason::text))
                .toList();
    }
}
