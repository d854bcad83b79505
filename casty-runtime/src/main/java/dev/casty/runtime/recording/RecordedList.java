package dev.casty.runtime.recording;

import dev.casty.codec.Codec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** A list that records its edits by index. */
class RecordedList<E> extends EditedList<E> implements RecordedElements<E, List<E>> {
    private final Codec<E> codec;
    private final @Nullable EditRecorder maker;
    private final EditLog<Codec<E>> edits = new EditLog<>();

    private RecordedList(List<E> delegate, Codec<E> codec, @Nullable EditRecorder maker) {
        super(delegate);
        this.codec = codec;
        this.maker = maker;
    }

    static <E> List<E> of(List<E> delegate, Codec<E> codec, @Nullable EditRecorder maker) {
        return delegate instanceof RandomAccess
                ? new Indexed<>(delegate, codec, maker)
                : new RecordedList<>(delegate, codec, maker);
    }

    @Override
    final RecordedList<E> whole() {
        return this;
    }

    @Override
    final int offset() {
        return 0;
    }

    final void record(PositionEdit<E> edit) {
        edits.add(edit, delegate.size());
    }

    final void recordInsert(int index, E element) {
        record(
                index == delegate.size() - 1
                        ? new PositionEdit.Append<>(element)
                        : new PositionEdit.Insert<>(index, Collections.singletonList(element)));
    }

    final void recordInserts(int index, int count) {
        var elements = new ArrayList<>(delegate.subList(index, index + count));
        if (index + count == delegate.size()) {
            elements.forEach(element -> record(new PositionEdit.Append<>(element)));
        } else {
            record(new PositionEdit.Insert<>(index, elements));
        }
    }

    final int editCount() {
        return edits.count();
    }

    final void rewrite() {
        edits.rewrite();
    }

    @Override
    public void clear() {
        clearBy(delegate.size(), delegate::clear);
    }

    @Override
    public final @Nullable EditRecorder maker() {
        return maker;
    }

    @Override
    public final Codec<E> codec() {
        return codec;
    }

    @Override
    public final EditLog<Codec<E>> edits() {
        return edits;
    }

    @Override
    public final void replayNext(EditReader in) {
        int size = delegate.size();
        int kind = in.kind();
        switch (kind) {
            case Edit.CLEAR -> delegate.clear();
            case PositionEdit.APPEND -> delegate.add(in.value(codec));
            case PositionEdit.SET -> delegate.set(in.number(0, size - 1), in.value(codec));
            case PositionEdit.INSERT -> delegate.addAll(in.number(0, size), values(in));
            case PositionEdit.REMOVE -> remove(in.indexes(size));
            case PositionEdit.REMOVE_RANGE -> {
                int from = in.number(0, size - 1);
                delegate.subList(from, in.number(from + 1, size)).clear();
            }
            default -> throw in.unknown(kind);
        }
    }

    private List<E> values(EditReader in) {
        var values = new ArrayList<E>();
        for (int left = in.count(); left > 0; left--) {
            values.add(in.value(codec));
        }
        return values;
    }

    private void remove(int[] indexes) {
        if (indexes.length == 1) {
            delegate.remove(indexes[0]);
        } else {
            delegate.removeIf(new AtIndexes<>(indexes));
        }
    }

    private static final class Indexed<E> extends RecordedList<E> implements RandomAccess {
        Indexed(List<E> delegate, Codec<E> codec, @Nullable EditRecorder maker) {
            super(delegate, codec, maker);
        }
    }
}
