package dev.casty.runtime.durable.effects.context;

import dev.casty.runtime.actor.event.EventBus;
import dev.casty.telemetry.StuckEffect;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Logs the stuck effects of a system, with one line for all that have the same sender class and message class. The line
 * describes the oldest effect, and is repeated at growing intervals until none is stuck. Not thread-safe.
 */
final class StuckEffectLog {
    /** A group that has grown this much has a new problem, which must not wait for the old problem's next line. */
    private static final int GROWTH_FACTOR = 10;

    private final EventBus events;
    private final Map<Key, Logged> logged = new LinkedHashMap<>();
    private Map<Key, Group> current = new LinkedHashMap<>();

    private record Key(Class<?> sender, String message) {}

    /** The failing effects that one check has found, including those that are not stuck yet. */
    private record Group(StuckEffect oldest, int failing) {
        Group plus(Group other) {
            return new Group(oldest.age().compareTo(other.oldest.age()) >= 0 ? oldest : other.oldest, failing + 1);
        }
    }

    /** The last line of a group. {@code step} selects the age at which the next one is due. */
    private record Logged(long sinceNanos, int step, int failing) {}

    StuckEffectLog(EventBus events) {
        this.events = events;
    }

    /** Whether a warning has yet to be followed by the line that ends it. */
    boolean isOpen() {
        return !logged.isEmpty();
    }

    /** Adds a failing effect to the current check. */
    void add(Class<?> sender, StuckEffect effect) {
        current.merge(new Key(sender, effect.message()), new Group(effect, 1), Group::plus);
    }

    /** Ends the current check, and logs the lines that are due. */
    void flush(long nowNanos) {
        var groups = current;
        current = new LinkedHashMap<>();
        groups.values().removeIf(each -> each.oldest().age().toNanos() < FailureRegistry.reportAge(0));
        logged.forEach((key, was) -> {
            if (!groups.containsKey(key)) {
                logEnd(key, Duration.ofNanos(nowNanos - was.sinceNanos()));
            }
        });
        logged.keySet().retainAll(groups.keySet());
        groups.forEach((key, group) -> warnIfDue(key, group, nowNanos));
    }

    private void warnIfDue(Key key, Group group, long nowNanos) {
        var before = logged.get(key);
        long sinceNanos = before == null ? nowNanos - group.oldest().age().toNanos() : before.sinceNanos();
        int step = before == null ? 0 : before.step();
        while (nowNanos - sinceNanos >= FailureRegistry.reportAge(step)) {
            step++;
        }
        if (before == null || step > before.step() || group.failing() / GROWTH_FACTOR >= before.failing()) {
            logged.put(key, new Logged(sinceNanos, step, group.failing()));
            var others = group.failing() == 1
                    ? ""
                    : ". So do " + (group.failing() - 1) + " more that are failing in actors of "
                            + key.sender().getName();
            events.warn(
                    key.sender(),
                    group.oldest() + ". It stays pending until the cause is fixed or its retry policy ends it"
                            + others);
        }
    }

    private void logEnd(Key key, Duration duration) {
        events.info(key.message() + " is no longer stuck in any actor of "
                + key.sender().getName() + " on this node, after " + duration.toSeconds() + " s");
    }
}
