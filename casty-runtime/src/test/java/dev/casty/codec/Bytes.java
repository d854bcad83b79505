package dev.casty.codec;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HexFormat;
import java.util.function.Consumer;

/** Helpers for writing, reading and printing bytes in tests. */
final class Bytes {
    private Bytes() {}

    /** Returns the bytes that the action writes. */
    static byte[] written(Consumer<Packer> writing) {
        var buffer = Unpooled.buffer();
        writing.accept(new Packer(buffer));
        return ByteBufUtil.getBytes(buffer);
    }

    static <T> byte[] written(Codec<T> codec, T value) {
        return written(out -> out.packNullable(value, codec));
    }

    static Unpacker reader(byte[] bytes) {
        return new Unpacker(Unpooled.wrappedBuffer(bytes));
    }

    /** Returns a reader of hexadecimal bytes, such as {@code "c4 01 ff"}. */
    static Unpacker reader(String hex) {
        return reader(bytes(hex));
    }

    static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    static String hex(byte[] bytes) {
        return HexFormat.ofDelimiter(" ").formatHex(bytes);
    }
}
