package dev.casty.testkit;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The schedules that a test has started, which every later process of its simulation starts again. */
final class ScheduleSelection {
    private final Set<String> names = new HashSet<>();
    private boolean hasAll;

    /** Starts the selected schedules of one system, and returns the names of all that it has. */
    interface Starter {
        List<String> start(Predicate<String> selected);
    }

    /** Adds these schedules, or all if there are none, and starts them. */
    void add(List<String> more, List<Starter> systems) {
        hasAll |= more.isEmpty();
        names.addAll(more);
        var known = new TreeSet<String>();
        systems.forEach(each -> known.addAll(each.start(this::contains)));
        for (var name : more) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("no @Schedule is named " + name + "; the schedules are " + known);
            }
        }
    }

    void startIn(Starter system) {
        if (hasAll || !names.isEmpty()) {
            system.start(this::contains);
        }
    }

    private boolean contains(String name) {
        return hasAll || names.contains(name);
    }
}
