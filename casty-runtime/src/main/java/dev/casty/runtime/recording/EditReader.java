package dev.casty.runtime.recording;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import java.util.function.Consumer;

/** Decodes and validates the edits that an {@link EditLog} wrote. Errors report the offset of the invalid data. */
final class EditReader {
    private final Unpacker in;
    private int left;

    private EditReader(Unpacker in) {
        this.in = in;
        this.left = in.unpackArrayHeader();
    }

    /** Calls {@code edit} to read and apply each edit in turn. Any failure is reported as a {@link CodecException}. */
    static void replay(Unpacker in, Consumer<EditReader> edit) {
        try {
            var reader = new EditReader(in);
            in.enter();
            while (reader.left > 0) {
                edit.accept(reader);
            }
            in.leave();
        } catch (CodecException e) {
            throw e;
        } catch (RuntimeException e) { // from the constructor of a decoded value, or from a collection that rejects it
            throw in.failure("an edit can't be applied: " + e, e);
        }
    }

    /** Reads an opcode. */
    int kind() {
        return number();
    }

    /** Reads a key, a value or an element. */
    @SuppressWarnings("NullAway") // the value may be null
    <T> T value(Codec<T> codec) {
        take();
        return in.unpackNullable(codec);
    }

    /** Reads a number from {@code from} to {@code to}, inclusive. */
    int number(int from, int to) {
        int number = number();
        if (number < from || number > to) {
            throw in.failure("expected an index from " + from + " to " + to + ", found " + number);
        }
        return number;
    }

    /** Reads the number of values that follow in this edit, which is at least one. */
    int count() {
        int count = number();
        if (count < 1 || count > left) {
            throw in.failure("expected a count from 1 to " + left + ", found " + count);
        }
        return count;
    }

    /** Reads strictly ascending indexes into a collection of the given size. */
    int[] indexes(int size) {
        var indexes = new int[count()];
        int from = 0;
        for (int i = 0; i < indexes.length; i++) {
            indexes[i] = number(from, size - 1);
            from = indexes[i] + 1;
        }
        return indexes;
    }

    /** Rejects an edit that is inconsistent with the collection's contents. */
    void require(boolean fits, String expectedAndFound) {
        if (!fits) {
            throw in.failure("expected " + expectedAndFound);
        }
    }

    CodecException unknown(int kind) {
        return in.failure("expected an edit opcode, found " + kind);
    }

    private int number() {
        take();
        return in.unpackInt();
    }

    private void take() {
        if (left-- == 0) {
            throw in.failure("expected another operand, found the end of the edits");
        }
    }
}
