package dev.casty.runtime.durable.tracked;

import dev.casty.runtime.durable.tracked.view.KeyLog;
import dev.casty.runtime.durable.tracked.view.TrackedNavigableKeySet;
import java.io.Serializable;
import java.util.NavigableSet;

/** A range or the descending view of a tracked sorted set. A {@code TreeSet}'s views can be copied like the set itself. */
@SuppressWarnings("serial") // serialized as its delegate
class TrackedSubSet<E> extends TrackedNavigableKeySet<E> implements Serializable {

    TrackedSubSet(KeyLog<E> log, NavigableSet<E> delegate) {
        super(log, delegate);
    }

    /** Creates a {@linkplain ForeignCopy copy} for a serialization library. */
    TrackedSubSet() {
        this(new TrackedNavigableSet<>());
    }

    private TrackedSubSet(TrackedNavigableSet<E> whole) {
        this(whole, (NavigableSet<E>) whole.delegate());
    }

    @Override
    public NavigableSet<E> track(NavigableSet<E> view) {
        return new TrackedSubSet<>(log(), view);
    }
}
