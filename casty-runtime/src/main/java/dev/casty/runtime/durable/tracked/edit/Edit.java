package dev.casty.runtime.durable.tracked.edit;

import dev.casty.codec.Packer;

/**
 * One recorded modification of a tracked collection.
 *
 * @param <C> the codec for the collection's elements
 */
public interface Edit<C> {
    /** The opcode that empties a collection of any kind. */
    int CLEAR = 0;

    /** Returns the number of values that {@link #write} writes, including the opcode. */
    int length();

    /** Returns how many single-element edits this edit is equivalent to. */
    default int weight() {
        return 1;
    }

    /** Writes the opcode and its operands. */
    void write(Packer out, C codec);

    /** Removes all elements. */
    record Clear<C>() implements Edit<C> {
        @Override
        public int length() {
            return 1;
        }

        @Override
        public void write(Packer out, C codec) {
            out.packInt(CLEAR);
        }
    }
}
