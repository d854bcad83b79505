package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.runtime.durable.tracked.edit.Edit;
import dev.casty.runtime.durable.tracked.edit.EditLog;
import dev.casty.runtime.durable.tracked.edit.EditReader;
import dev.casty.runtime.durable.tracked.edit.SetEdit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A set that records its edits by element. */
final class TrackedSet<E> extends AbstractTrackedSet<E> implements TrackedElements<E, Set<E>> {
    private final EditLog<Codec<E>> edits;

    TrackedSet(Set<E> delegate, Codec<E> codec, @Nullable EditRecorder owner) {
        super(delegate);
        edits = new EditLog<>(codec, owner);
    }

    private void recordRemove(E element) {
        edits.add(new SetEdit.Remove<>(element), delegate.size());
    }

    @Override
    public Iterator<E> iterator() {
        return new KeyTrackingIterator<>(
                delegate.iterator(), Function.identity(), Function.identity(), this::recordRemove);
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

    @Override
    public boolean add(E e) {
        boolean added = delegate.add(e);
        if (added) {
            edits.add(new SetEdit.Add<>(e), delegate.size());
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
    @SuppressWarnings({"unchecked", "NullAway"}) // o equals an element; if its class differs, encoding the edit fails
    public boolean remove(@Nullable Object o) {
        // A sorted set finds 1.00 under 1.0, but the set on which the edits are replayed may not.
        var stored = delegate instanceof TreeSet<E> sorted ? sorted.floor((E) o) : (E) o;
        boolean removed = delegate.remove(o);
        if (removed) {
            recordRemove(stored);
        }
        return removed;
    }

    @Override
    public void clear() {
        recordClear(delegate.size(), delegate::clear);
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
    public EditLog<Codec<E>> edits() {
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
