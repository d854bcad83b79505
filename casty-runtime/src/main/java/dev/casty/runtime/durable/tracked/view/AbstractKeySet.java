package dev.casty.runtime.durable.tracked.view;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The base of a tracked set, its views and the key sets of a tracked map, which record their edits by element. */
public abstract class AbstractKeySet<E> extends AbstractTrackedSet<E> {

    protected AbstractKeySet(Set<E> delegate) {
        super(delegate);
    }

    public abstract KeyLog<E> log();

    @Override
    public Iterator<E> iterator() {
        return new KeyTrackingIterator<>(
                delegate.iterator(), Function.identity(), Function.identity(), log()::recordRemove);
    }

    @Override
    public boolean add(E e) {
        boolean added = delegate.add(e);
        if (added) {
            log().recordAdd(e);
        }
        return added;
    }

    @Override
    public boolean addAll(Collection<? extends E> c) {
        delegate.addAll(List.of()); // throws if the set is unmodifiable
        boolean added = false;
        for (E each : c) {
            added |= add(each);
        }
        return added;
    }

    @Override
    public boolean remove(@Nullable Object o) {
        var stored = log().storedKey(o);
        boolean removed = delegate.remove(o);
        if (removed) {
            log().recordRemove(stored);
        }
        return removed;
    }

    @Override
    public void clear() {
        log().clearView(delegate, delegate::clear);
    }
}
