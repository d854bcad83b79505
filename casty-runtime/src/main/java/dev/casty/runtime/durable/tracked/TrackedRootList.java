package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.tracked.edit.Edit;
import dev.casty.runtime.durable.tracked.edit.EditLog;
import dev.casty.runtime.durable.tracked.edit.EditReader;
import dev.casty.runtime.durable.tracked.edit.IndexPredicate;
import dev.casty.runtime.durable.tracked.edit.IndexedEdit;
import dev.casty.spi.Recorder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A whole list, which records its edits and those of its sublists by index. */
abstract class TrackedRootList<E> extends AbstractTrackedList<E> implements TrackedElements<E, List<E>> {
    private final EditLog<Codec<E>> edits;

    TrackedRootList(List<E> delegate, Codec<E> codec, @Nullable Recorder owner) {
        super(delegate);
        edits = new EditLog<>(codec, owner);
    }

    @Override
    TrackedRootList<E> root() {
        return this;
    }

    @Override
    int offset() {
        return 0;
    }

    void record(IndexedEdit<E> edit) {
        edits.add(edit, delegate.size());
    }

    void recordInsert(int index, E element) {
        record(
                index == delegate.size() - 1
                        ? new IndexedEdit.Append<>(element)
                        : new IndexedEdit.Insert<>(index, Collections.singletonList(element)));
    }

    void recordInserts(int index, int count) {
        var elements = new ArrayList<>(delegate.subList(index, index + count));
        if (index + count == delegate.size()) {
            elements.forEach(element -> record(new IndexedEdit.Append<>(element)));
        } else {
            record(new IndexedEdit.Insert<>(index, elements));
        }
    }

    @Override
    public void clear() {
        recordClear(delegate.size(), delegate::clear);
    }

    @Override
    public final EditLog<Codec<E>> edits() {
        return edits;
    }

    @Override
    public void replayNext(EditReader in) {
        replay(in.opcode(), in, delegate, codec());
    }

    static <E> void replay(int opcode, EditReader in, List<E> list, Codec<E> codec) {
        int size = list.size();
        switch (opcode) {
            case Edit.CLEAR -> list.clear();
            case IndexedEdit.APPEND -> list.add(in.value(codec));
            case IndexedEdit.SET -> list.set(in.number(0, size - 1), in.value(codec));
            case IndexedEdit.INSERT -> list.addAll(in.number(0, size), values(in, codec));
            case IndexedEdit.REMOVE -> remove(list, in.indexes(size));
            case IndexedEdit.REMOVE_RANGE -> {
                int from = in.number(0, size - 1);
                list.subList(from, in.number(from + 1, size)).clear();
            }
            default -> throw in.unknown(opcode);
        }
    }

    private static <E> List<E> values(EditReader in, Codec<E> codec) {
        var values = new ArrayList<E>();
        for (int left = in.count(); left > 0; left--) {
            values.add(in.value(codec));
        }
        return values;
    }

    static void remove(List<?> list, int[] indexes) {
        if (indexes.length == 1) {
            list.remove(indexes[0]);
        } else {
            list.removeIf(new IndexPredicate<>(indexes));
        }
    }
}
