package dev.casty.runtime.durable.tracked.watched;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Counts how many of the nested collections that one actor has recovered were modified since. Thread-safe, because an
 * actor may pass such a collection on.
 *
 * <p>The journal doesn't record whether a list was created by {@code List.of}, so recovery must return a modifiable
 * one. The watched collections extend the classes that the codecs promise, so casts keep working. They leave the actor
 * inside its replies, so serialization libraries must be able to copy them, under the rules that {@code ForeignCopy}
 * lists for wrappers.
 */
public final class MutationWatch {

    private final AtomicInteger mutations = new AtomicInteger();

    /** A collection that notifies its watch before its first modification. */
    interface Watched {

        /** Returns null once the collection may have been modified. */
        @Nullable
        MutationWatch watch();
    }

    /** Returns a watched copy of a collection that has just been decoded, or the collection itself if there is none. */
    public Object adopt(Object decoded) {
        return switch (decoded) {
            case ArrayList<?> list -> new WatchedList<>(list, this);
            case LinkedHashSet<?> set -> new WatchedSet<>(set, this);
            case LinkedHashMap<?, ?> map -> new WatchedMap<>(map, this);
            default -> decoded;
        };
    }

    public int mutations() {
        return mutations.get();
    }

    void beforeMutation() {
        mutations.incrementAndGet();
    }
}
