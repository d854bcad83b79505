package dev.casty.testkit;

import dev.casty.runtime.dispatch.Task;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Detects a simulation that runs steps endlessly without returning to the test, and names the busiest actors. */
final class Unrest {
    /** The step limit between two turns of the test while virtual time advances. */
    private static final long MAX_STEPS = 50_000_000;

    /** The step limit without virtual time advancing, which catches actors that message each other forever. */
    private static final long MAX_STEPS_AT_ONCE = 5_000_000;

    /** Turns are counted per actor during this many steps before a limit is reached. */
    private static final int WATCHED = 1_000;

    private final Map<String, Integer> turns = new TreeMap<>();
    private long steps;
    private long stepsAtOnce;

    /** Called when the test resumes. */
    void ends() {
        steps = 0;
        stepsAtOnce = 0;
        turns.clear();
    }

    void timePasses() {
        stepsAtOnce = 0;
        turns.clear();
    }

    /** Counts a step, and returns whether a limit is exceeded. */
    boolean grows(Object step) {
        long left = Math.min(MAX_STEPS - ++steps, MAX_STEPS_AT_ONCE - ++stepsAtOnce);
        if (left >= 0 && left < WATCHED && step instanceof Task task) {
            turns.merge(task.toString(), 1, Integer::sum);
        }
        return left < 0;
    }

    String describe() {
        var busiest = turns.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue(Comparator.reverseOrder()))
                .limit(5)
                .map(each -> "\n    " + each.getKey() + " had " + each.getValue())
                .collect(Collectors.joining());
        return (stepsAtOnce > MAX_STEPS_AT_ONCE
                        ? "The simulation never becomes idle: no virtual time has passed in " + stepsAtOnce
                                + " steps. Are actors sending messages to each other forever?"
                        : "The simulation has run " + steps + " steps without returning to the test.")
                + " Of the last " + WATCHED + " turns:" + busiest;
    }
}
