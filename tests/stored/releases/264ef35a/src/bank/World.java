package bank;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands for external services. It lets a check see what actors have done in this process, without activating them. */
public final class World {
    /** The observations of handlers. Those whose names begin with {@code same-} are stored with the data. */
    final Map<String, String> facts = new ConcurrentSkipListMap<>();

    private final Map<String, CopyOnWriteArrayList<String>> seen = new ConcurrentHashMap<>();

    public void add(String list, String value) {
        seen.computeIfAbsent(list, _ -> new CopyOnWriteArrayList<>()).addIfAbsent(value);
    }

    /** Returns the values of a list, without repetitions. */
    public List<String> list(String list) {
        return List.copyOf(seen.getOrDefault(list, new CopyOnWriteArrayList<>()));
    }
}
