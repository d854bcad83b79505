package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.Recorder;
import dev.casty.spi.StateType;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a collection field from its last full value and the edits that followed. The edits are replayed on a
 * standard collection, like the one that recorded them. Only the result is copied into the collection that the actor's
 * constructor created, which may be of any class and might reject intermediate states.
 */
public final class EditReplay implements Recorder {
    private final Unpacker base;
    private final List<Unpacker> edits;
    private final boolean refills;
    private Consumer<Packer> result = Packer::packNil;

    /**
     * Takes the full value and its edits, oldest first.
     *
     * @param refills whether to return the result for the field, instead of only keeping it for {@link #write}
     */
    public EditReplay(Unpacker base, List<Unpacker> edits, boolean refills) {
        this.refills = refills;
        this.base = base;
        this.edits = edits;
    }

    /** Writes the result as a full value. */
    public void write(Packer out) {
        result.accept(out);
    }

    @Override
    public <K extends @Nullable Object, V extends @Nullable Object> @Nullable Map<K, V> map(
            @Nullable Map<K, V> map, Codec<K> key, Codec<V> value) {
        var read = replayed(Codecs.map(key, value), each -> TrackedCollection.ofMap(each, key, value));
        return refills ? StateType.refilled(map, read) : map;
    }

    @Override
    public <E extends @Nullable Object> @Nullable List<E> list(@Nullable List<E> list, Codec<E> element) {
        var read = replayed(Codecs.list(element), each -> TrackedCollection.ofList(each, element));
        return refills ? StateType.refilled(list, read) : list;
    }

    @Override
    public <E extends @Nullable Object> @Nullable Set<E> set(@Nullable Set<E> set, Codec<E> element) {
        var read = replayed(Codecs.set(element), each -> TrackedCollection.ofSet(each, element));
        return refills ? StateType.refilled(set, read) : set;
    }

    @Override
    public <E extends @Nullable Object> @Nullable Deque<E> deque(@Nullable Deque<E> deque, Codec<E> element) {
        var read = replayed(Codecs.deque(element), each -> TrackedCollection.ofDeque(each, element));
        return refills ? StateType.refilled(deque, read) : deque;
    }

    /** The declared type doesn't say which kind of collection was edited, so only {@link RawEdits} can replay these. */
    @Override
    public <E extends @Nullable Object, C extends Collection<E>> @Nullable C collection(
            @Nullable C other, Codec<E> element) {
        throw new CodecException("the stored edits don't apply to the stored collection");
    }

    private <C> C replayed(Codec<C> codec, UnaryOperator<C> track) {
        var read = base.unpackNullable(codec);
        if (read == null) {
            throw new IllegalStateException("the journal has edits, but no collection to apply them to");
        }
        var editable = (TrackedCollection) track.apply(read);
        edits.forEach(editable::replay);
        result = out -> codec.write(out, read);
        return read;
    }
}
