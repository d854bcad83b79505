package dev.casty.runtime.durable.tracked.compared;

import dev.casty.codec.Codec;
import dev.casty.runtime.durable.tracked.TrackedCollection;
import dev.casty.spi.Recorder;
import dev.casty.spi.StateType;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Takes a field's collection and its codecs from the generated code, and leaves the field unchanged. */
public final class FieldContents implements Recorder {

    /** The declared types that have their own edits. */
    enum Kind {
        MAP,
        SET,
        LIST,
        DEQUE,
        OTHER
    }

    Kind kind = Kind.OTHER;

    /** The codec of the elements, or those of the keys and the values. */
    List<Codec<?>> codecs = List.of();

    private @Nullable Object collection;

    private FieldContents() {}

    public static <A> FieldContents of(StateType<A> type, A actor, int field) {
        var contents = new FieldContents();
        type.recorded(actor, field, contents);
        return contents;
    }

    public @Nullable Object collection() {
        return collection;
    }

    /** Whether the field is declared as a map, a set, a list or a deque, each of which has its own edits. */
    public boolean hasOwnEdits() {
        return kind != Kind.OTHER;
    }

    public boolean isSorted() {
        return collection != null && Ordering.of(unwrapped(), kind).isSorted();
    }

    public boolean hasComparator() {
        return collection != null && Ordering.of(unwrapped(), kind).comparator() != null;
    }

    /** Returns the collection without its tracking wrapper. The field must not be null. */
    public Object unwrapped() {
        return collection instanceof TrackedCollection tracked
                ? tracked.delegate()
                : Objects.requireNonNull(collection, "collection");
    }

    private <C> @Nullable C take(@Nullable C found, Kind declared, Codec<?>... all) {
        collection = found;
        kind = declared;
        codecs = List.of(all);
        return found;
    }

    @Override
    public <K extends @Nullable Object, V extends @Nullable Object> @Nullable Map<K, V> map(
            @Nullable Map<K, V> map, Codec<K> key, Codec<V> value) {
        return take(map, Kind.MAP, key, value);
    }

    @Override
    public <E extends @Nullable Object> @Nullable List<E> list(@Nullable List<E> list, Codec<E> element) {
        return take(list, Kind.LIST, element);
    }

    @Override
    public <E extends @Nullable Object> @Nullable Set<E> set(@Nullable Set<E> set, Codec<E> element) {
        return take(set, Kind.SET, element);
    }

    @Override
    public <E extends @Nullable Object> @Nullable Deque<E> deque(@Nullable Deque<E> deque, Codec<E> element) {
        return take(deque, Kind.DEQUE, element);
    }

    @Override
    public <E extends @Nullable Object, C extends Collection<E>> @Nullable C collection(
            @Nullable C other, Codec<E> element) {
        return take(other, Kind.OTHER, element);
    }

    /** Whether the value of a collection field is null or has no elements. */
    public static boolean isEmpty(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map.isEmpty() : value == null || ((Collection<?>) value).isEmpty();
    }
}
