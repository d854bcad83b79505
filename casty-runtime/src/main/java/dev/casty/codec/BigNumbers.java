package dev.casty.codec;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Serializes {@code BigInteger} and {@code BigDecimal}, with limits on their size. A few bytes can encode a number that
 * takes gigabytes to print or to add 1 to, so reading enforces the limits. Writing enforces them too, so that
 * everything written can be read back.
 */
final class BigNumbers {
    /** The maximum size of the two's-complement form, which allows about 19,700 decimal digits. */
    static final int MAX_BYTES = 8192;

    /** The maximum absolute scale of a decimal, chosen to allow about as many digits as {@link #MAX_BYTES}. */
    static final int MAX_SCALE = 20_000;

    private BigNumbers() {}

    /**
     * Writes an integer if the value fits in a {@code long}, and otherwise its two's-complement form as binary data.
     */
    static void write(Packer out, BigInteger value) {
        if (value.bitLength() < Long.SIZE) {
            out.packLong(value.longValue());
        } else if (value.bitLength() < MAX_BYTES * Byte.SIZE) {
            out.packBinary(value.toByteArray());
        } else {
            throw new CodecException("a BigInteger must fit into " + MAX_BYTES + " bytes, but this one has "
                    + value.bitLength() + " bits");
        }
    }

    static BigInteger readInteger(Unpacker in) {
        if (in.isInteger()) {
            return BigInteger.valueOf(in.unpackLong());
        }
        int length = in.unpackBinaryHeader();
        if (length == 0 || length > MAX_BYTES) {
            throw in.failure("expected a BigInteger of 1 to " + MAX_BYTES + " bytes, found " + length);
        }
        return new BigInteger(in.readBytes(length));
    }

    /** Writes the unscaled value and the scale. */
    static void write(Packer out, BigDecimal value) {
        if (!isScale(value.scale())) {
            throw new CodecException("a BigDecimal's scale must be within " + MAX_SCALE + " of zero, but was "
                    + value.scale() + "; reduce it with stripTrailingZeros() or setScale()");
        }
        out.enterArray(2);
        var written = out.canonical(value);
        write(out, written.unscaledValue());
        out.packInt(written.scale());
        out.leave();
    }

    /** Reads a decimal. Also accepts an integer, because the field's type may have been widened. */
    static BigDecimal readDecimal(Unpacker in) {
        if (in.isInteger() || in.isBinary()) {
            return new BigDecimal(readInteger(in));
        }
        in.enterArray(2);
        var unscaled = readInteger(in);
        int scale = in.unpackInt();
        if (!isScale(scale)) {
            throw in.failure("expected a scale of at most " + MAX_SCALE + ", found " + scale);
        }
        in.leave();
        return new BigDecimal(unscaled, scale);
    }

    private static boolean isScale(int scale) {
        return scale >= -MAX_SCALE && scale <= MAX_SCALE;
    }
}
