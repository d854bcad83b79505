package dev.casty.runtime.durable.tracked.edit;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import java.util.function.Consumer;

/** Decodes and validates the edits that an {@link EditLog} wrote. Errors report the offset of the invalid data. */
public final class EditReader {
    private final Unpacker in;
    private int remaining;

    private EditReader(Unpacker in) {
        this.in = in;
        this.remaining = in.unpackArrayHeader();
    }

    /** Calls {@code edit} to read and apply each edit in turn. Any failure is reported as a {@link CodecException}. */
    public static void replay(Unpacker in, Consumer<EditReader> edit) {
        try {
            var reader = new EditReader(in);
            in.enter();
            while (reader.remaining > 0) {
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
    public int opcode() {
        return number();
    }

    /** Reads a key, a value or an element. */
    @SuppressWarnings("NullAway") // the value may be null
    public <T> T value(Codec<T> codec) {
        consume();
        return in.unpackNullable(codec);
    }

    /** Reads a number from {@code from} to {@code to}, inclusive. */
    public int number(int from, int to) {
        int number = number();
        if (number < from || number > to) {
            throw in.failure("expected an index from " + from + " to " + to + ", found " + number);
        }
        return number;
    }

    /** Reads the number of values that follow in this edit, which is at least one. */
    public int count() {
        int count = number();
        if (count < 1 || count > remaining) {
            throw in.failure("expected a count from 1 to " + remaining + ", found " + count);
        }
        return count;
    }

    /** Reads strictly ascending indexes into a collection of the given size. */
    public int[] indexes(int size) {
        var indexes = new int[count()];
        int from = 0;
        for (int i = 0; i < indexes.length; i++) {
            indexes[i] = number(from, size - 1);
            from = indexes[i] + 1;
        }
        return indexes;
    }

    /** Rejects an edit that is inconsistent with the collection's contents. */
    public void require(boolean fits, String expectedAndFound) {
        if (!fits) {
            throw in.failure("expected " + expectedAndFound);
        }
    }

    public CodecException unknown(int opcode) {
        return in.failure("expected an edit opcode, found " + opcode);
    }

    private int number() {
        consume();
        return in.unpackInt();
    }

    private void consume() {
        if (remaining-- == 0) {
            throw in.failure("expected another operand, found the end of the edits");
        }
    }
}
