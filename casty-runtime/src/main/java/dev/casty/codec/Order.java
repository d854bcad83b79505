package dev.casty.codec;

import io.netty.buffer.ByteBufUtil;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import org.jspecify.annotations.Nullable;

/**
 * Preserves the ordering of sorted collections. Comparators can't be serialized, but a case-insensitive {@code TreeMap}
 * that is declared as a {@code Map} must still treat {@code "Content-Type"} and {@code "content-type"} as the same key
 * after deserialization. The same applies to {@code BigDecimal} keys in natural order, which is inconsistent with
 * {@code equals}.
 *
 * <p>Such a collection is <em>marked</em> by a 32-bit header, although its size would fit in a shorter one. A
 * collection that needs that header anyway is marked by an oversized header of its first key: 32 bits for a string, and
 * 16 bits for the array of a decimal. To another MessagePack reader, it is a collection like any other.
 */
final class Order {
    static final Comparator<String> IGNORING_CASE = String.CASE_INSENSITIVE_ORDER;

    /** The largest size that the collection's own header can mark. Larger collections always need 32 bits. */
    private static final int MAX_SHORT = 0xffff;

    private Order() {}

    private static boolean isNatural(@Nullable Comparator<?> comparator) {
        return comparator == null || comparator == Comparator.naturalOrder();
    }

    /**
     * Returns whether to mark a sorted collection whose declared type is unsorted.
     *
     * @throws CodecException if its comparator would be lost, which would change which keys are equal
     */
    static boolean isMarked(
            Packer out, Object collection, int size, @Nullable Comparator<?> comparator, Codec<?> keys) {
        if (isRestorable(out, size, comparator, keys)) {
            return true;
        }
        if (!isNatural(comparator) && comparator != Comparator.reverseOrder() && !out.isOfField()) {
            throw lost(collection);
        }
        return false;
    }

    /** Returns whether to mark a map that is not a {@code SortedMap}, but may wrap one. */
    static boolean isMarkedView(Packer out, Map<?, ?> map, Codec<?> keys) {
        return mayNeedMark(keys) && !(map instanceof HashMap) && isMarkedView(out, map.keySet(), keys);
    }

    /**
     * Returns whether to mark a collection that is not a {@code SortedSet}, but may wrap one, as an unmodifiable view
     * or a durable actor's tracked collection does. The spliterator of a wrapper reveals the ordering.
     */
    static boolean isMarkedView(Packer out, Collection<?> collection, Codec<?> keys) {
        if (!mayNeedMark(keys) || !(collection instanceof Set) || collection instanceof HashSet) {
            return false;
        }
        var elements = collection.spliterator();
        return elements.hasCharacteristics(Spliterator.SORTED)
                && isRestorable(out, collection.size(), elements.getComparator(), keys);
    }

    private static boolean mayNeedMark(Codec<?> keys) {
        return keys == Codecs.BIG_DECIMAL || keys == Codecs.STRING;
    }

    /** Returns whether an ordering disagrees with {@code equals}, and a mark can restore it. */
    private static boolean isRestorable(Packer out, int size, @Nullable Comparator<?> comparator, Codec<?> keys) {
        boolean disagrees = isNatural(comparator) ? keys == Codecs.BIG_DECIMAL : comparator == IGNORING_CASE;
        // A fingerprint must be the same in every version.
        return disagrees && (size <= MAX_SHORT || !out.isForComparison());
    }

    /** Whether the first key of a marked collection of this size carries the mark. */
    static boolean marksFirstKey(int size) {
        return size > MAX_SHORT;
    }

    /** Writes the first key of a large collection, with the mark. */
    static <K> void writeFirstKey(Packer out, K key, Codec<K> keys) {
        var buffer = out.buffer();
        if (keys == Codecs.BIG_DECIMAL) {
            int start = buffer.writerIndex();
            out.packNullable(key, keys);
            var body = ByteBufUtil.getBytes(buffer, start + 1, buffer.writerIndex() - start - 1);
            buffer.writerIndex(start).writeByte(Format.ARRAY16).writeShort(2).writeBytes(body);
        } else if (keys == Codecs.STRING && key instanceof String text && Utf8.length(text) <= MAX_SHORT) {
            int length = (int) Utf8.length(text);
            buffer.writeByte(Format.STR32).writeInt(length).ensureWritable(length);
            Utf8.set(buffer, buffer.writerIndex(), text);
            buffer.writerIndex(buffer.writerIndex() + length);
        } else {
            throw new CodecException("a case-insensitive collection of more than 65,535 entries is not serializable if"
                    + " its first key is longer than 64 KiB or has a custom codec. Convert its keys to lower case");
        }
    }

    /**
     * Returns whether to mark a collection whose declared type is sorted. It is sorted again when it is read, so
     * reverse order would be lost and is rejected too.
     */
    static boolean isMarked(Object collection, @Nullable Comparator<?> comparator) {
        if (isNatural(comparator)) {
            return false;
        }
        if (comparator != IGNORING_CASE) {
            throw lost(collection);
        }
        return true;
    }

    private static CodecException lost(Object collection) {
        return new CodecException("a " + collection.getClass().getSimpleName()
                + " with a comparator is not serializable, because the comparator is code. Use natural order"
                + " or CASE_INSENSITIVE_ORDER; or keep it directly in a field of the actor, and create it in"
                + " the constructor");
    }

    /** Returns the comparator of a marked collection, or null for natural order. */
    @SuppressWarnings("unchecked") // keys that are not strings are rejected when they are added
    static <K> @Nullable Comparator<K> ofMarked(Codec<K> keys) {
        return keys == Codecs.BIG_DECIMAL ? null : (Comparator<K>) IGNORING_CASE;
    }
}
