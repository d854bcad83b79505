package dev.casty.runtime.durable.tracked.view;

import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.Set;

/** The key set of a tracked map, or a view of a tracked set. */
class TrackedKeySet<K> extends AbstractKeySet<K> {
    private final KeyLog<K> log;

    TrackedKeySet(KeyLog<K> log, Set<K> delegate) {
        super(delegate);
        this.log = log;
    }

    static <K> Set<K> of(KeyLog<K> log, Set<K> keys) {
        return switch (keys) {
            case NavigableSet<K> sorted -> new TrackedNavigableKeySet<>(log, sorted);
            case SequencedSet<K> sequenced -> new TrackedSequencedKeySet<>(log, sequenced);
            default -> new TrackedKeySet<>(log, keys);
        };
    }

    @Override
    public final KeyLog<K> log() {
        return log;
    }
}
