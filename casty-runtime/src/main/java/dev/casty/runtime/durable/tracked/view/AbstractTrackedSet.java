package dev.casty.runtime.durable.tracked.view;

import java.util.Collection;
import java.util.Set;

/** The base of tracked sets, including the key and entry sets of a tracked map. */
abstract class AbstractTrackedSet<E> extends ElementTrackedCollection<E, Set<E>> implements Set<E> {
    AbstractTrackedSet(Set<E> delegate) {
        super(delegate);
    }

    /** Iterates over the smaller collection, as {@link java.util.AbstractSet} and the standard sets do. */
    @Override
    public boolean removeAll(Collection<?> c) {
        checkModifiable();
        if (size() <= c.size()) {
            return super.removeAll(c);
        }
        boolean removed = false;
        for (Object each : c) {
            removed |= remove(each);
        }
        return removed;
    }
}
