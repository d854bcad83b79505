package dev.casty.runtime.durable.tracked.view;

import java.util.NavigableSet;

/** A view of sorted keys. */
public class TrackedNavigableKeySet<K> extends TrackedKeySet<K> implements NavigableSetMethods<K> {

    protected TrackedNavigableKeySet(KeyLog<K> log, NavigableSet<K> delegate) {
        super(log, delegate);
    }

    @Override
    public NavigableSet<K> track(NavigableSet<K> view) {
        return new TrackedNavigableKeySet<>(log(), view);
    }
}
