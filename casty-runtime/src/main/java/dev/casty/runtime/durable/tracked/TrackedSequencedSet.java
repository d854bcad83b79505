package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.tracked.view.TrackedSequencedKeySet;
import dev.casty.spi.Recorder;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * A tracked set in insertion order. A replayed edit can only append an element, so a move to the end is recorded as a
 * removal and an addition, and after a move to the front the whole set is written.
 */
@SuppressWarnings("serial") // serialized as its delegate
class TrackedSequencedSet<E> extends TrackedSet<E> implements SequencedSet<E> {

    TrackedSequencedSet(SequencedSet<E> delegate, Codec<E> codec, @Nullable Recorder owner) {
        super(delegate, codec, owner);
    }

    /** Creates a {@linkplain ForeignCopy copy} for a serialization library. */
    TrackedSequencedSet() {
        this(new LinkedHashSet<>(), ForeignCopy.codec(), null);
        edits().overflow();
    }

    private SequencedSet<E> sequenced() {
        return (SequencedSet<E>) delegate;
    }

    @Override
    public void addFirst(E e) {
        if (isEmpty()) {
            add(e);
        } else if (!Objects.equals(e, sequenced().getFirst())) {
            sequenced().addFirst(e);
            edits().overflow();
        }
    }

    @Override
    public void addLast(E e) {
        if (!add(e) && !Objects.equals(e, sequenced().getLast())) {
            sequenced().addLast(e);
            recordRemove(e);
            recordAdd(e);
        }
    }

    @Override
    public SequencedSet<E> reversed() {
        return new ReversedView<>(this);
    }

    private static final class ReversedView<E> extends TrackedSequencedKeySet<E> {
        private final TrackedSequencedSet<E> set;

        ReversedView(TrackedSequencedSet<E> set) {
            super(set, set.sequenced().reversed());
            this.set = set;
        }

        @Override
        public void addFirst(E e) {
            set.addLast(e);
        }

        @Override
        public void addLast(E e) {
            set.addFirst(e);
        }

        @Override
        public SequencedSet<E> reversed() {
            return set;
        }
    }
}
