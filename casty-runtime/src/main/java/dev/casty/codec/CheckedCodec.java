package dev.casty.codec;

import io.netty.buffer.ByteBuf;

/**
 * Wraps an application's codec and enforces the {@link Codec} contract. A codec that doesn't write exactly one value
 * would corrupt the enclosing data, and bytes that it leaves unread would be mistaken for the next value.
 */
record CheckedCodec<T>(Codec<T> codec) implements Codec<T> {
    @Override
    public void write(Packer out, T value) {
        var buffer = out.buffer();
        int start = buffer.writerIndex();
        codec.write(out, value);
        if (!isOneValue(buffer.slice(start, buffer.writerIndex() - start))) {
            throw new CodecException(name()
                    + " must write exactly one value other than nil; to write several, start with"
                    + " packArrayHeader(count). It must not nest more than " + Unpacker.MAX_DEPTH + " arrays and maps");
        }
    }

    @Override
    public T read(Unpacker in) {
        int end = in.endOfNext();
        T value = in.unpackCustom(codec);
        if (in.offset() != end) {
            throw in.failure(name() + " must read exactly its own value, which ends at offset " + end);
        }
        return value;
    }

    private String name() {
        return codec.getClass().getName();
    }

    private static boolean isOneValue(ByteBuf written) {
        var in = new Unpacker(written, Unpacker.MAX_DEPTH);
        try {
            return !in.tryNil() && in.endOfNext() == written.readableBytes();
        } catch (CodecException _) { // the output is empty, too deep, or shorter than its header declares
            return false;
        }
    }
}
