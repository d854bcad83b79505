package dev.casty.runtime.durable.tracked.edit;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;

/** One recorded modification of a tracked set. */
public sealed interface SetEdit<E> extends Edit<Codec<E>> {
    int ADD = 1;
    /** Differs from all {@link IndexedEdit} opcodes, so that a set that became a list can't misread it as an index. */
    int REMOVE = 6;

    @Override
    default int length() {
        return 2;
    }

    record Add<E>(E element) implements SetEdit<E> {
        @Override
        public void write(Packer out, Codec<E> codec) {
            out.packInt(ADD);
            out.packNullable(element, codec);
        }
    }

    record Remove<E>(E element) implements SetEdit<E> {
        @Override
        public void write(Packer out, Codec<E> codec) {
            out.packInt(REMOVE);
            out.packNullable(element, codec);
        }
    }
}
