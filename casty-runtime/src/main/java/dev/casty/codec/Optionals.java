package dev.casty.codec;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Serializes optionals as arrays of zero or one element. An optional is never encoded as nil, so null, an empty
 * optional and an optional that contains an empty optional remain distinct.
 */
final class Optionals {
    private Optionals() {}

    static <T> void write(Packer out, Optional<T> value, Codec<T> codec) {
        out.enterArray(value.isPresent() ? 1 : 0);
        if (value.isPresent()) {
            out.packNullable(value.get(), codec);
        }
        out.leave();
    }

    static <T> Optional<T> read(Unpacker in, Codec<T> codec) {
        Optional<T> value = enter(in) ? Optional.of(codec.read(in)) : Optional.empty();
        in.leave();
        return value;
    }

    static void write(Packer out, OptionalInt value) {
        out.enterArray(value.isPresent() ? 1 : 0);
        if (value.isPresent()) {
            out.packInt(value.getAsInt());
        }
        out.leave();
    }

    static OptionalInt readInt(Unpacker in) {
        var value = enter(in) ? OptionalInt.of(in.unpackInt()) : OptionalInt.empty();
        in.leave();
        return value;
    }

    static void write(Packer out, OptionalLong value) {
        out.enterArray(value.isPresent() ? 1 : 0);
        if (value.isPresent()) {
            out.packLong(value.getAsLong());
        }
        out.leave();
    }

    static OptionalLong readLong(Unpacker in) {
        var value = enter(in) ? OptionalLong.of(in.unpackLong()) : OptionalLong.empty();
        in.leave();
        return value;
    }

    static void write(Packer out, OptionalDouble value) {
        out.enterArray(value.isPresent() ? 1 : 0);
        if (value.isPresent()) {
            out.packDouble(value.getAsDouble());
        }
        out.leave();
    }

    static OptionalDouble readDouble(Unpacker in) {
        var value = enter(in) ? OptionalDouble.of(in.unpackDouble()) : OptionalDouble.empty();
        in.leave();
        return value;
    }

    /** Enters the array and returns whether it contains a value. */
    private static boolean enter(Unpacker in) {
        int count = in.unpackArrayHeader();
        if (count > 1) {
            throw in.failure("expected an optional, an array of at most one value, found one of " + count);
        }
        in.enter();
        return count == 1;
    }
}
