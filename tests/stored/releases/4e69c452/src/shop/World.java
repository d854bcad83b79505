package shop;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands for external services. It lets a check see what actors have done in this process, without activating them. */
public final class World {
    /** The observations of handlers. Delivery ids, event positions and page tokens are stored with the data. */
    public final Map<String, String> facts = new ConcurrentSkipListMap<>();

    final Map<String, Integer> attempts = new ConcurrentHashMap<>();

    private final Map<String, CopyOnWriteArrayList<String>> steps = new ConcurrentHashMap<>();

    void step(String saga, String step) {
        steps.computeIfAbsent(saga, _ -> new CopyOnWriteArrayList<>()).addIfAbsent(step);
    }

    /** Returns the steps of a saga that have succeeded in this process, without repetitions. */
    public List<String> steps(String saga) {
        return List.copyOf(steps.getOrDefault(saga, new CopyOnWriteArrayList<>()));
    }
}
