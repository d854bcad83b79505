package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.tracked.edit.IndexedEdit;
import dev.casty.spi.Recorder;
import java.io.Serializable;
import java.util.AbstractSequentialList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.ListIterator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A tracked {@code LinkedList}, which is both a list and a deque. */
@SuppressWarnings({"serial", "JdkObsolete", "NonApiType"}) // serialized as its delegate, whose class the user chose
class TrackedLinkedList<E> extends TrackedRootList<E> implements ListDeque<E>, Serializable {
    private boolean isReplayedAsDeque;

    TrackedLinkedList(LinkedList<E> delegate, Codec<E> codec, @Nullable Recorder owner) {
        super(delegate, codec, owner);
    }

    /** Creates a {@linkplain ForeignCopy copy} for a serialization library. */
    TrackedLinkedList() {
        this(new LinkedList<>(), ForeignCopy.codec(), null);
        edits().overflow();
    }

    /**
     * Called for a field that is declared as a {@code Deque}, whose edits a {@link TrackedDeque} replays. After any other
     * edit, the whole list is written.
     */
    void restrictToDequeEdits() {
        if (!isReplayedAsDeque && isEdited()) {
            recordUnknownChange();
        }
        isReplayedAsDeque = true;
    }

    @Override
    void record(IndexedEdit<E> edit) {
        if (!isReplayedAsDeque || isDequeEdit(edit)) {
            super.record(edit);
        } else {
            recordUnknownChange();
        }
    }

    private static boolean isDequeEdit(IndexedEdit<?> edit) {
        return edit instanceof IndexedEdit.Append
                || edit instanceof IndexedEdit.Remove
                || (edit instanceof IndexedEdit.Insert<?> insert && insert.index() == 0 && insert.weight() == 1);
    }

    @Override
    public Iterator<E> descendingIterator() {
        return new IndexTrackingIterator<>(this, ((Deque<E>) delegate).descendingIterator(), /* descending= */ true);
    }

    @Override
    public ListDeque<E> reversed() {
        return new ReversedView<>(this, reversedList());
    }

    /** Adds the methods of a deque to the JDK's reversed view of a list. */
    private static final class ReversedView<E> extends AbstractSequentialList<E> implements ListDeque<E> {
        private final ListDeque<E> original;
        private final List<E> reversed;

        ReversedView(ListDeque<E> original, List<E> reversed) {
            this.original = original;
            this.reversed = reversed;
        }

        @Override
        public int size() {
            return original.size();
        }

        @Override
        public ListIterator<E> listIterator(int index) {
            return reversed.listIterator(index);
        }

        @Override
        public Iterator<E> descendingIterator() {
            return original.iterator();
        }

        @Override
        public List<E> subList(int from, int to) {
            return reversed.subList(from, to);
        }

        @Override
        public boolean addAll(Collection<? extends E> c) {
            return reversed.addAll(c);
        }

        @Override
        public boolean addAll(int index, Collection<? extends E> c) {
            return reversed.addAll(index, c);
        }

        @Override
        public boolean removeIf(Predicate<? super E> filter) {
            return reversed.removeIf(filter);
        }

        @Override
        public boolean removeAll(Collection<?> c) {
            return reversed.removeAll(c);
        }

        @Override
        public boolean retainAll(Collection<?> c) {
            return reversed.retainAll(c);
        }

        @Override
        public void replaceAll(UnaryOperator<E> operator) {
            reversed.replaceAll(operator);
        }

        @Override
        public void sort(@Nullable Comparator<? super E> c) {
            reversed.sort(c);
        }

        @Override
        public void clear() {
            original.clear();
        }

        @Override
        public ListDeque<E> reversed() {
            return original;
        }
    }
}
