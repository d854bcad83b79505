package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import io.netty.buffer.Unpooled;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * A hash of a message, which detects a reused request id without storing the message. It guards against mistakes, and is
 * not cryptographic. The hash function is part of the stored format.
 *
 * <p>The order of an array counts, and that of a map does not. Equal sets may iterate in different orders, so they are
 * {@linkplain Packer#forComparison written as maps}.
 *
 * @param type the stable name of the message's class
 * @param signature the hash of the type's signature, inverted if the content's decimals had trailing zeros
 */
public record Fingerprint(String type, int signature, long content) {
    static final int SIZE = 3;

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /** Larger powers of ten keep their exponent, because expanding one could take any amount of memory. */
    private static final int MAX_EXPANDED_ZEROS = 18;

    /**
     * The fingerprint of an incoming message.
     *
     * @param fingerprint the form to store, which ignores the trailing zeros of decimals
     * @param literal the form that includes them, which a stored request may have
     * @param bytes the size of the message
     */
    public record OfMessage(Fingerprint fingerprint, Fingerprint literal, int bytes) {
        /** Whether two messages of the same class differ. Two versions of a class can't be compared, and never do. */
        public boolean differsFrom(Fingerprint stored) {
            boolean isSameVersion = stored.signature == literal.signature || stored.signature == ~literal.signature;
            return isSameVersion && stored.content != fingerprint.content && stored.content != literal.content;
        }
    }

    /**
     * Returns the fingerprint of a message with the given number.
     *
     * @param isConverted whether the message was read from another version of its class. It may then have lost
     *     components, so it gets a signature of its own
     */
    public static OfMessage of(
            Object message, MessageCodecs codecs, int number, boolean isConverted, StoredReply.Encoder encoder) {
        var codec = codecs.message(number);
        var hasTrailingZeros = new boolean[1];
        var bytes = encoder.encode(out -> codec.write(
                out.forComparison(decimal -> {
                    var canonical = canonical(decimal);
                    hasTrailingZeros[0] |= canonical.scale() != decimal.scale();
                    return canonical;
                }),
                message));
        var type = codecs.stableName(number);
        int signature = Signatures.withoutMarks(codecs.signature(number)).hashCode() + (isConverted ? 1 : 0);
        if (!hasTrailingZeros[0]) {
            var fingerprint = new Fingerprint(type, signature, hash(bytes));
            return new OfMessage(fingerprint, fingerprint, bytes.length);
        }
        // The inverted signature distinguishes the two forms.
        var literal = encoder.encode(out -> codec.write(out.forComparison(), message));
        return new OfMessage(
                new Fingerprint(type, ~signature, hash(bytes)),
                new Fingerprint(type, signature, hash(literal)),
                bytes.length);
    }

    private static BigDecimal canonical(BigDecimal value) {
        var stripped = value.stripTrailingZeros();
        return stripped.scale() < 0 && stripped.scale() >= -MAX_EXPANDED_ZEROS ? stripped.setScale(0) : stripped;
    }

    /** Returns the fingerprint of a call, whose id no other message can have. */
    public static Fingerprint ofType(String type) {
        return new Fingerprint(type, 0, 0);
    }

    /** See {@link StoredMessage#nameFor}. */
    public String nameFor(@Nullable ActorType<?, ?> receiver) {
        return new StoredMessage(type, "", new byte[0]).nameFor(receiver);
    }

    private static long hash(byte[] bytes) {
        return hash(new Unpacker(Unpooled.wrappedBuffer(bytes)), bytes);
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
