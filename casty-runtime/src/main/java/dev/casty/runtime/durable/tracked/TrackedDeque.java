package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.tracked.edit.Edit;
import dev.casty.runtime.durable.tracked.edit.EditLog;
import dev.casty.runtime.durable.tracked.edit.EditReader;
import dev.casty.runtime.durable.tracked.edit.IndexPredicate;
import dev.casty.runtime.durable.tracked.edit.IndexedEdit;
import dev.casty.spi.Recorder;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** A deque that records its edits by index. The JDK's default reversed view calls these methods too. */
@SuppressWarnings("serial") // serialized as its delegate
class TrackedDeque<E> extends IndexTrackedCollection<E, Deque<E>>
        implements Deque<E>, TrackedElements<E, Deque<E>>, Serializable {
    private final EditLog<Codec<E>> edits;

    TrackedDeque(Deque<E> delegate, Codec<E> codec, @Nullable Recorder owner) {
        super(delegate);
        edits = new EditLog<>(codec, owner);
    }

    /** Creates a {@linkplain ForeignCopy copy} for a serialization library. */
    TrackedDeque() {
        this(new ArrayDeque<>(), ForeignCopy.codec(), null);
        edits().overflow();
    }

    // ---- recording

    private void record(IndexedEdit<E> edit) {
        edits.add(edit, delegate.size());
    }

    private void addedFirst(E e) {
        record(new IndexedEdit.Insert<>(0, Collections.singletonList(e)));
    }

    private void addedLast(E e) {
        record(new IndexedEdit.Append<>(e));
    }

    @Override
    void removedAt(int... indexes) {
        record(new IndexedEdit.Remove<>(indexes));
    }

    @Override
    int rootSize() {
        return delegate.size();
    }

    @Override
    void recordUnknownChange() {
        edits.overflow();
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
            case IndexedEdit.APPEND -> delegate.addLast(in.value(codec()));
            case IndexedEdit.INSERT -> {
                in.number(0, 0);
                in.number(1, 1);
                delegate.addFirst(in.value(codec()));
            }
            case IndexedEdit.REMOVE -> remove(in.indexes(delegate.size()));
            default -> throw in.unknown(opcode);
        }
    }

    private void remove(int[] indexes) {
        if (indexes.length == 1 && indexes[0] == 0) {
            delegate.removeFirst();
        } else if (indexes.length == 1 && indexes[0] == delegate.size() - 1) {
            delegate.removeLast();
        } else {
            delegate.removeIf(new IndexPredicate<>(indexes));
        }
    }

    // ---- reading

    @Override
    public E element() {
        return delegate.element();
    }

    @Override
    public @Nullable E peek() {
        return delegate.peek();
    }

    @Override
    public @Nullable E peekFirst() {
        return delegate.peekFirst();
    }

    @Override
    public @Nullable E peekLast() {
        return delegate.peekLast();
    }

    @Override
    public Iterator<E> descendingIterator() {
        return new IndexTrackingIterator<>(this, delegate.descendingIterator(), /* descending= */ true);
    }

    // ---- adding

    @Override
    public boolean add(E e) {
        boolean added = delegate.add(e);
        addedLast(e);
        return added;
    }

    @Override
    public void addFirst(E e) {
        delegate.addFirst(e);
        addedFirst(e);
    }

    @Override
    public void addLast(E e) {
        delegate.addLast(e);
        addedLast(e);
    }

    @Override
    public void push(E e) {
        addFirst(e);
    }

    @Override
    public boolean offer(E e) {
        return offerLast(e);
    }

    @Override
    public boolean offerFirst(E e) {
        boolean added = delegate.offerFirst(e);
        if (added) {
            addedFirst(e);
        }
        return added;
    }

    @Override
    public boolean offerLast(E e) {
        boolean added = delegate.offerLast(e);
        if (added) {
            addedLast(e);
        }
        return added;
    }

    @Override
    public boolean addAll(Collection<? extends E> c) {
        int before = delegate.size();
        try {
            return delegate.addAll(unwrap(c));
        } finally { // some elements may have been added before an exception
            recordAppends(delegate.size() - before);
        }
    }

    private void recordAppends(int count) {
        var appended = new ArrayList<E>(count);
        var fromTheEnd = delegate.descendingIterator();
        for (int left = count; left > 0; left--) {
            appended.add(fromTheEnd.next());
        }
        appended.reversed().forEach(this::addedLast);
    }

    // ---- removing

    @Override
    public E remove() {
        return removeFirst();
    }

    @Override
    public E pop() {
        return removeFirst();
    }

    /** Checks for emptiness first, because null may be an element. */
    @Override
    public @Nullable E poll() {
        return isEmpty() ? delegate.poll() : remove();
    }

    @Override
    public @Nullable E pollFirst() {
        return isEmpty() ? delegate.pollFirst() : removeFirst();
    }

    @Override
    public @Nullable E pollLast() {
        return isEmpty() ? delegate.pollLast() : removeLast();
    }

    @Override
    public boolean remove(@Nullable Object o) {
        return removeNext(iterator(), o) || delegate.remove(o); // an unmodifiable deque may throw
    }

    @Override
    public boolean removeFirstOccurrence(@Nullable Object o) {
        return removeNext(iterator(), o) || delegate.removeFirstOccurrence(o);
    }

    @Override
    public boolean removeLastOccurrence(@Nullable Object o) {
        return removeNext(descendingIterator(), o) || delegate.removeLastOccurrence(o);
    }

    @Override
    public void clear() {
        recordClear(delegate.size(), delegate::clear);
    }
}
