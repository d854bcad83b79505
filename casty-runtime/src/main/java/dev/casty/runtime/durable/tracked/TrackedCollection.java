package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.util.Deque;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A collection wrapper that logs its modifications, so that only those have to be written to the journal. It behaves
 * like its delegate, with the same collection interfaces, order, null handling and exceptions, and so do its views. Java
 * serialization writes the delegate in its place. A change inside an element is not logged, and keys must not change,
 * because they are encoded later. Confined to the actor's thread.
 *
 * <p>Only calls to the wrapper's mutating methods are noticed. Direct changes to the delegate are not, nor is the
 * reordering of an access-ordered {@code LinkedHashMap}.
 *
 * <p>Edits are encoded as one flat array of opcodes and operands. They are therefore nested no deeper than the
 * collection itself, and any collection that can be written in full can also be written as edits.
 */
public interface TrackedCollection {
    /** Returns the wrapped collection. */
    Object delegate();

    /** Whether the collection has been modified since the last {@link #resetEdits}. */
    boolean isEdited();

    /** Whether the edits were dropped, because they are unknown or writing the whole collection is cheaper. */
    boolean needsFullWrite();

    /**
     * Writes the edits as a single MessagePack array, oldest first, without clearing them.
     *
     * @throws IllegalStateException if {@link #needsFullWrite} is true
     */
    void writeEdits(Packer out);

    /** Clears the edits, which makes the current contents the new baseline. */
    void resetEdits();

    /** Copies the current contents, and returns a writer for them that may run later on any thread. */
    Consumer<Packer> copy();

    /**
     * Applies encoded edits without recording them. The collection must equal the original before those edits.
     *
     * @throws dev.casty.codec.CodecException if the bytes are not valid edits of this collection, which is then
     *     unusable
     */
    void replay(Unpacker in);

    /** Returns a view of a map that implements {@link TrackedCollection}. */
    static <K, V> Map<K, V> ofMap(Map<K, V> delegate, Codec<K> key, Codec<V> value) {
        return TrackedMap.of(delegate, key, value, null);
    }

    /** Returns a view of a random-access list that implements {@link TrackedCollection}. */
    static <E> List<E> ofList(List<E> delegate, Codec<E> element) {
        return new TrackedList<>(delegate, element, null);
    }

    /** Returns a view of a set that implements {@link TrackedCollection}. */
    static <E> Set<E> ofSet(Set<E> delegate, Codec<E> element) {
        return TrackedSet.of(delegate, element, null);
    }

    /** Returns a view of a deque that implements {@link TrackedCollection}. */
    static <E> Deque<E> ofDeque(Deque<E> delegate, Codec<E> element) {
        return delegate instanceof LinkedList<E> list
                ? new TrackedLinkedList<>(list, element, null)
                : new TrackedDeque<>(delegate, element, null);
    }
}
