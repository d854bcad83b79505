package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.MessageCodecs;
import io.netty.buffer.Unpooled;

/**
 * A hash of a message, which detects a reused request id without storing the message. It guards against mistakes, and is
 * not cryptographic. The hash function is part of the stored format.
 *
 * <p>The order of an array counts, and that of a map does not. Equal sets may iterate in different orders, so they are
 * {@linkplain Packer#forComparison written as maps}.
 *
 * @param type the stable name of the message's class
 * @param signature the hash of the type's signature
 */
public record Fingerprint(String type, int signature, long content) {
    static final int SIZE = 3;

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /** Returns the fingerprint of a message with the given number. */
    public static Fingerprint of(Object message, MessageCodecs codecs, int number, StoredReply.Encoder encoder) {
        var bytes = encoder.encode(out -> codecs.message(number).write(out.forComparison(), message));
        long content = hash(new Unpacker(Unpooled.wrappedBuffer(bytes)), bytes);
        return new Fingerprint(
                codecs.stableName(number), codecs.signature(number).hashCode(), content);
    }

    /** Returns the fingerprint of a call, whose id no other message can have. */
    public static Fingerprint ofType(String type) {
        return new Fingerprint(type, 0, 0);
    }

    /** Whether two messages of the same class differ. Two versions of a class can't be compared, and never do. */
    public boolean differsFrom(Fingerprint other) {
        return signature == other.signature && content != other.content;
    }

    private static long hash(Unpacker in, byte[] bytes) {
        long hash = FNV_OFFSET;
        switch (in.nextType()) {
            case ARRAY -> {
                for (int left = in.unpackArrayHeader(); left > 0; left--) {
                    hash = mix(FNV_PRIME * hash + hash(in, bytes));
                }
            }
            case MAP -> {
                for (int left = in.unpackMapHeader(); left > 0; left--) {
                    hash += mix(FNV_PRIME * hash(in, bytes) + hash(in, bytes));
                }
            }
            default -> {
                int start = in.offset();
                in.skip();
                for (int at = start; at < in.offset(); at++) {
                    hash = (hash ^ (bytes[at] & 0xff)) * FNV_PRIME;
                }
            }
        }
        return mix(hash);
    }

    /** The finalizer of SplitMix64. */
    private static long mix(long value) {
        long mixed = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }

    void write(Packer out) {
        out.packString(type);
        out.packInt(signature);
        out.packLong(content);
    }

    static Fingerprint read(Unpacker in) {
        return new Fingerprint(in.unpackString(), in.unpackInt(), in.unpackLong());
    }
}
