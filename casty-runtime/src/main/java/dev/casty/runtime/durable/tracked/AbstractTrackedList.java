package dev.casty.runtime.durable.tracked;

import dev.casty.runtime.durable.tracked.edit.EditLog;
import dev.casty.runtime.durable.tracked.edit.IndexedEdit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.ListIterator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The base of a tracked list and its sublists, which reports every edit to the root list. Reversed views need no
 * wrapper, because the JDK's default view calls these methods.
 */
abstract class AbstractTrackedList<E> extends IndexTrackedCollection<E, List<E>> implements List<E> {
    AbstractTrackedList(List<E> delegate) {
        super(delegate);
    }

    abstract TrackedRootList<E> root();

    /** Returns the index in the root list at which this list starts. */
    abstract int offset();

    // ---- recording

    final void insertedAt(int index, E element) {
        root().recordInsert(offset() + index, element);
    }

    final void setAt(int index, E element) {
        root().record(new IndexedEdit.Set<>(offset() + index, element));
    }

    @Override
    final void removedAt(int... indexes) {
        for (int i = 0; i < indexes.length; i++) {
            indexes[i] += offset();
        }
        root().record(new IndexedEdit.Remove<>(indexes));
    }

    @Override
    final int rootSize() {
        return root().size();
    }

    @Override
    final void recordUnknownChange() {
        root().edits().overflow();
    }

    // ---- reading

    @Override
    public E get(int index) {
        return delegate.get(index);
    }

    @Override
    public int indexOf(@Nullable Object o) {
        return delegate.indexOf(o);
    }

    @Override
    public int lastIndexOf(@Nullable Object o) {
        return delegate.lastIndexOf(o);
    }

    @Override
    public ListIterator<E> listIterator() {
        return new TrackedListIterator<>(this, delegate.listIterator());
    }

    @Override
    public ListIterator<E> listIterator(int index) {
        return new TrackedListIterator<>(this, delegate.listIterator(index));
    }

    @Override
    public List<E> subList(int fromIndex, int toIndex) {
        return TrackedSubList.of(root(), delegate.subList(fromIndex, toIndex), offset() + fromIndex);
    }

    /** Returns the JDK's reversed view, for a subclass that overrides {@link #reversed}. */
    final List<E> reversedList() {
        return List.super.reversed();
    }

    // ---- editing one element

    @Override
    public boolean add(E e) {
        boolean added = delegate.add(e);
        insertedAt(delegate.size() - 1, e);
        return added;
    }

    @Override
    public void add(int index, E element) {
        delegate.add(index, element);
        insertedAt(index, element);
    }

    @Override
    public void addFirst(E e) {
        delegate.addFirst(e);
        insertedAt(0, e);
    }

    @Override
    public void addLast(E e) {
        delegate.addLast(e);
        insertedAt(delegate.size() - 1, e);
    }

    @Override
    public E set(int index, E element) {
        E before = delegate.set(index, element);
        if (before != element) {
            setAt(index, element);
        }
        return before;
    }

    @Override
    public E remove(int index) {
        E removed = delegate.remove(index);
        removedAt(index);
        return removed;
    }

    @Override
    public boolean remove(@Nullable Object o) {
        int index = delegate.indexOf(o);
        if (index < 0) {
            return delegate.remove(o); // an unmodifiable list may throw
        }
        remove(index);
        return true;
    }

    // ---- editing many

    @Override
    public boolean addAll(Collection<? extends E> c) {
        int before = rootSize();
        int index = delegate.size();
        try {
            return delegate.addAll(unwrap(c));
        } finally { // some elements may have been added before an exception
            recordInserts(index, rootSize() - before);
        }
    }

    @Override
    public boolean addAll(int index, Collection<? extends E> c) {
        int before = rootSize();
        try {
            return delegate.addAll(index, unwrap(c));
        } finally {
            recordInserts(index, rootSize() - before);
        }
    }

    private void recordInserts(int index, int count) {
        if (count > 0) {
            root().recordInserts(offset() + index, count);
        }
    }

    @Override
    public void clear() {
        int before = delegate.size();
        delegate.clear();
        if (before > 0) {
            root().record(new IndexedEdit.RemoveRange<>(offset(), offset() + before));
        }
    }

    @Override
    public void replaceAll(UnaryOperator<E> operator) {
        inPlace(() -> delegate.replaceAll(operator));
    }

    @Override
    public void sort(@Nullable Comparator<? super E> c) {
        inPlace(() -> delegate.sort(c));
    }

    /** Runs a bulk operation and records the elements that it replaced, even if it throws partway through. */
    private void inPlace(Runnable work) {
        var before = delegate.toArray();
        int editsBefore = root().edits().count();
        try {
            work.run();
        } finally {
            if (root().edits().count() != editsBefore || delegate.size() != before.length) {
                recordUnknownChange(); // the callback has modified the list
            } else {
                recordDifferences(before);
            }
        }
    }

    private void recordDifferences(@Nullable Object[] before) {
        var after = delegate.toArray();
        int differences = 0;
        for (int index = 0; index < after.length; index++) {
            differences += after[index] != before[index] ? 1 : 0;
        }
        if (EditLog.isBulk(differences, rootSize())) {
            recordUnknownChange();
            return;
        }
        int index = 0;
        for (E element : delegate) {
            if (element != before[index]) {
                setAt(index, element);
            }
            index++;
        }
    }
}
