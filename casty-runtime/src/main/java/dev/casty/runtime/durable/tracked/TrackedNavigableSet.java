package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.tracked.view.NavigableSetMethods;
import dev.casty.spi.Recorder;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A tracked sorted set. */
@SuppressWarnings("serial") // serialized as its delegate
class TrackedNavigableSet<E> extends TrackedSet<E> implements NavigableSetMethods<E> {

    TrackedNavigableSet(NavigableSet<E> delegate, Codec<E> codec, @Nullable Recorder owner) {
        super(delegate, codec, owner);
    }

    /** Creates a {@linkplain ForeignCopy copy} for a serialization library. */
    TrackedNavigableSet() {
        this(new TreeSet<>(), ForeignCopy.codec(), null);
        edits().overflow();
    }

    @Override
    public NavigableSet<E> track(NavigableSet<E> view) {
        return new TrackedSubSet<>(this, view);
    }
}
