package dev.casty.runtime.durable.format;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Encodes a value as an array of a fixed length, whose elements the two functions write and read. */
public record ArrayCodec<T>(int length, BiConsumer<Packer, T> writer, Function<Unpacker, T> reader)
        implements Codec<T> {
    @Override
    public void write(Packer out, T value) {
        out.packArrayHeader(length);
        writer.accept(out, value);
    }

    @Override
    public T read(Unpacker in) {
        int actual = in.unpackArrayHeader();
        if (actual != length) {
            throw new CodecException("expected an array of " + length + " values, but found " + actual);
        }
        return reader.apply(in);
    }
}
