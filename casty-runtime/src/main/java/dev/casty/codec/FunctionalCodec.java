package dev.casty.codec;

import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A codec made of a write function and a read function. An exception from the read function means that the input is
 * invalid, so it is wrapped in a {@link CodecException}.
 */
record FunctionalCodec<T>(BiConsumer<Packer, T> writing, Function<Unpacker, T> reading) implements Codec<T> {
    @Override
    public void write(Packer out, T value) {
        writing.accept(out, value);
    }

    @Override
    public T read(Unpacker in) {
        try {
            return reading.apply(in);
        } catch (RuntimeException e) {
            throw in.refused(e);
        }
    }
}
