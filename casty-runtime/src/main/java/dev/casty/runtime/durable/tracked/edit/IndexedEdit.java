package dev.casty.runtime.durable.tracked.edit;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;

/** One recorded modification of a tracked list or deque, which identifies elements by index. */
public sealed interface IndexedEdit<E> extends Edit<Codec<E>> {
    int APPEND = 1;
    int SET = 2;
    int INSERT = 3;
    int REMOVE = 4;
    int REMOVE_RANGE = 5;

    record Append<E>(E element) implements IndexedEdit<E> {
        @Override
        public int length() {
            return 2;
        }

        @Override
        public void write(Packer out, Codec<E> codec) {
            out.packInt(APPEND);
            out.packNullable(element, codec);
        }
    }

    record Set<E>(int index, E element) implements IndexedEdit<E> {
        @Override
        public int length() {
            return 3;
        }

        @Override
        public void write(Packer out, Codec<E> codec) {
            out.packInt(SET);
            out.packInt(index);
            out.packNullable(element, codec);
        }
    }

    /** Inserts elements before an index. They are one edit, because each separate insertion would shift the tail. */
    record Insert<E>(int index, java.util.List<E> elements) implements IndexedEdit<E> {
        @Override
        public int length() {
            return 3 + elements.size();
        }

        @Override
        public int weight() {
            return elements.size();
        }

        @Override
        public void write(Packer out, Codec<E> codec) {
            out.packInt(INSERT);
            out.packInt(index);
            out.packInt(elements.size());
            elements.forEach(element -> out.packNullable(element, codec));
        }
    }

    /** Removes the elements at the given ascending indexes, which refer to the collection before the removal. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Remove<E>(int... indexes) implements IndexedEdit<E> {
        @Override
        public int length() {
            return 2 + indexes.length;
        }

        @Override
        public int weight() {
            return indexes.length;
        }

        @Override
        public void write(Packer out, Codec<E> codec) {
            out.packInt(REMOVE);
            out.packInt(indexes.length);
            for (int index : indexes) {
                out.packInt(index);
            }
        }
    }

    /** Removes the elements between {@code from}, inclusive, and {@code to}, exclusive. */
    record RemoveRange<E>(int from, int to) implements IndexedEdit<E> {
        @Override
        public int length() {
            return 3;
        }

        @Override
        public void write(Packer out, Codec<E> codec) {
            out.packInt(REMOVE_RANGE);
            out.packInt(from);
            out.packInt(to);
        }
    }
}
