package dev.casty.runtime.durable.tracked.view;

import java.util.SequencedSet;

/** A view of keys in insertion order. The interface's default methods use the iterators, which record removals. */
public class TrackedSequencedKeySet<K> extends TrackedKeySet<K> implements SequencedSet<K> {

    protected TrackedSequencedKeySet(KeyLog<K> log, SequencedSet<K> delegate) {
        super(log, delegate);
    }

    @Override
    public SequencedSet<K> reversed() {
        return new TrackedSequencedKeySet<>(log(), ((SequencedSet<K>) delegate).reversed());
    }
}
