package dev.casty.benchmarks.fork;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Runs forks that are compared with each other, one at a time. After each has warmed up, they alternate for every
 * iteration of their {@link ThroughputMeter}, so that a change in the machine's speed affects all of them.
 *
 * @param <K> identifies a fork
 */
public final class Alternation<K> {
    private final Map<K, RunningJvm> running = new HashMap<>();
    private final Map<K, Outcome> outcomes = new LinkedHashMap<>();

    private Alternation() {}

    /** Returns the readings that each fork prints in its last turn. A fork's failure doesn't affect the others. */
    public static <K> Map<K, Outcome> run(Map<K, ForkedJvm> forks) throws InterruptedException {
        var alternation = new Alternation<K>();
        try {
            while (alternation.outcomes.size() < forks.size()) {
                for (var each : forks.entrySet()) {
                    if (!alternation.outcomes.containsKey(each.getKey())) {
                        alternation.turn(each.getKey(), each.getValue());
                    }
                }
            }
            return alternation.outcomes;
        } finally {
            alternation.running.values().forEach(RunningJvm::close);
        }
    }

    private void turn(K key, ForkedJvm fork) throws InterruptedException {
        var jvm = running.get(key);
        try {
            Outcome.Measured result;
            if (jvm == null) {
                jvm = fork.start();
                running.put(key, jvm);
                result = jvm.await();
            } else {
                result = jvm.call("continue");
            }
            if (jvm.hasExited()) {
                outcomes.put(key, result.readings().isEmpty() ? new Outcome.Failed("reported no result") : result);
            }
        } catch (IOException e) {
            outcomes.put(key, new Outcome.Failed(String.valueOf(e.getMessage())));
            if (jvm != null) {
                jvm.close();
            }
        }
    }
}
