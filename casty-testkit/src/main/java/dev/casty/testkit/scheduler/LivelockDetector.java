package dev.casty.testkit.scheduler;

import dev.casty.runtime.dispatch.Task;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Detects a simulation that runs steps endlessly without returning to the test, and names the busiest actors. */
final class LivelockDetector {
    /** The step limit between two turns of the test while virtual time advances. */
    private static final long MAX_STEPS = 50_000_000;

    /** The step limit without virtual time advancing, which catches actors that message each other forever. */
    private static final long MAX_STEPS_PER_INSTANT = 5_000_000;

    /** Turns are counted per actor during this many steps before a limit is reached. */
    private static final int SAMPLED_STEPS = 1_000;

    private final Map<String, Integer> turns = new TreeMap<>();
    private long steps;
    private long stepsThisInstant;

    /** Called when the test resumes. */
    void reset() {
        steps = 0;
        stepsThisInstant = 0;
        turns.clear();
    }

    void onTimeAdvanced() {
        stepsThisInstant = 0;
        turns.clear();
    }

    /** Counts a step, and returns whether a limit is exceeded. */
    boolean exceedsLimitWith(Object step) {
        long remaining = Math.min(MAX_STEPS - ++steps, MAX_STEPS_PER_INSTANT - ++stepsThisInstant);
        if (remaining >= 0 && remaining < SAMPLED_STEPS && step instanceof Task task) {
            turns.merge(task.toString(), 1, Integer::sum);
        }
        return remaining < 0;
    }

    String describe() {
        var busiest = turns.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue(Comparator.reverseOrder()))
                .limit(5)
                .map(each -> "\n    " + each.getKey() + " had " + each.getValue())
                .collect(Collectors.joining());
        return (stepsThisInstant > MAX_STEPS_PER_INSTANT
                        ? "The simulation never becomes idle: no virtual time has passed in " + stepsThisInstant
                                + " steps. Are actors sending messages to each other forever?"
                        : "The simulation has run " + steps + " steps without returning to the test.")
                + " Of the last " + SAMPLED_STEPS + " turns:" + busiest;
    }
}
