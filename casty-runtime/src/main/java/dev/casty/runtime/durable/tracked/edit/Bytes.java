package dev.casty.runtime.durable.tracked.edit;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An encoded key, value or element, which equals any other with the same bytes. */
@SuppressWarnings("ArrayRecordComponent") // compared by content
public record Bytes(byte[] value) implements Comparable<Bytes> {

    /** Returns a codec that copies any value unchanged. {@code source} is the array that it reads from, if any. */
    public static Codec<Bytes> codec(byte... source) {
        return new Codec<>() {
            @Override
            public void write(Packer out, Bytes bytes) {
                out.buffer().writeBytes(bytes.value);
            }

            @Override
            public Bytes read(Unpacker in) {
                int start = in.offset();
                in.skip();
                return new Bytes(Arrays.copyOfRange(source, start, in.offset()));
            }
        };
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Bytes bytes && Arrays.equals(value, bytes.value);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(value);
    }

    /** Keeps a hash table fast if many keys collide. */
    @Override
    public int compareTo(Bytes other) {
        return Arrays.compare(value, other.value);
    }
}
