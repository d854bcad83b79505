package bank;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Stands for external services. It lets a check see what actors have done in this process, without activating them.
 * Thread-safe.
 */
public final class World {
    /** The observations of handlers. Those whose names begin with {@code same-} are stored with the data. */
    public final Map<String, String> facts = new ConcurrentSkipListMap<>();
}
