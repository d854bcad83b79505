package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.runtime.durable.tracked.edit.Edit;
import dev.casty.runtime.durable.tracked.edit.EditLog;
import dev.casty.runtime.durable.tracked.edit.EditReader;
import dev.casty.runtime.durable.tracked.edit.SetEdit;
import dev.casty.runtime.durable.tracked.view.AbstractKeySet;
import dev.casty.runtime.durable.tracked.view.KeyLog;
import dev.casty.spi.Recorder;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A set that records its edits by element. */
@SuppressWarnings("serial") // serialized as its delegate
class TrackedSet<E> extends AbstractKeySet<E> implements TrackedElements<E, Set<E>>, KeyLog<E>, Serializable {
    private final EditLog<Codec<E>> edits;

    TrackedSet(Set<E> delegate, Codec<E> codec, @Nullable Recorder owner) {
        super(delegate);
        edits = new EditLog<>(codec, owner);
    }

    /** Creates a {@linkplain ForeignCopy copy} for a serialization library. */
    TrackedSet() {
        this(new LinkedHashSet<>(), ForeignCopy.codec(), null);
        edits().overflow();
    }

    /** Returns a wrapper with the same interfaces as the set. */
    static <E> Set<E> of(Set<E> set, Codec<E> codec, @Nullable Recorder owner) {
        return switch (set) {
            case NavigableSet<E> sorted -> new TrackedNavigableSet<>(sorted, codec, owner);
            case SequencedSet<E> sequenced -> new TrackedSequencedSet<>(sequenced, codec, owner);
            default -> new TrackedSet<>(set, codec, owner);
        };
    }

    @Override
    public final KeyLog<E> log() {
        return this;
    }

    @Override
    @SuppressWarnings("unchecked") // an element of another class throws, as it would in the operation that follows
    public @Nullable E storedKey(@Nullable Object element) {
        return delegate instanceof TreeSet<E> sorted ? sorted.floor((E) element) : (E) element;
    }

    @Override
    public void recordAdd(E element) {
        edits.add(new SetEdit.Add<>(element), delegate.size());
    }

    @Override
    @SuppressWarnings("NullAway") // elements may be null
    public void recordRemove(@Nullable E element) {
        edits.add(new SetEdit.Remove<>(element), delegate.size());
    }

    @Override
    public void clearAll(Runnable clearing) {
        recordClear(delegate.size(), clearing);
    }

    /** Leaves the removal to the delegate, because some sets support bulk removal but not removal by iterator. */
    @Override
    public boolean removeIf(Predicate<? super E> filter) {
        Objects.requireNonNull(filter);
        var matched = new ArrayList<E>();
        try {
            return delegate.removeIf(element -> filter.test(element) && matched.add(element));
        } finally { // some elements may have been removed before an exception
            matched.stream().filter(element -> !delegate.contains(element)).forEach(this::recordRemove);
        }
    }

    /** The codec preserves the element comparison of {@code BigDecimal} only if the copy is sorted too. */
    @Override
    public Consumer<Packer> copy() {
        if (codec() != Codecs.BIG_DECIMAL || !(delegate instanceof TreeSet<E> sorted)) {
            return TrackedElements.super.copy();
        }
        var copy = new TreeSet<>(sorted);
        return out -> Codecs.set(codec()).write(out, copy);
    }

    @Override
    public final EditLog<Codec<E>> edits() {
        return edits;
    }

    @Override
    public void replayNext(EditReader in) {
        int opcode = in.opcode();
        switch (opcode) {
            case Edit.CLEAR -> delegate.clear();
            case SetEdit.ADD -> in.require(delegate.add(in.value(codec())), "a new set element, found a duplicate");
            case SetEdit.REMOVE ->
                in.require(delegate.remove(in.value(codec())), "an existing set element, found a missing one");
            default -> throw in.unknown(opcode);
        }
    }
}
