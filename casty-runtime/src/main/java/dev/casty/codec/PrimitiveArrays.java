package dev.casty.codec;

import io.netty.buffer.Unpooled;

/**
 * Serializes primitive arrays. The declared length is checked against the remaining input, so a forged header can
 * allocate at most eight bytes per input byte.
 */
final class PrimitiveArrays {
    private PrimitiveArrays() {}

    static void write(Packer out, boolean[] value) {
        out.enterArray(value.length);
        for (boolean element : value) {
            out.packBoolean(element);
        }
        out.leave();
    }

    static boolean[] readBooleans(Unpacker in) {
        var value = new boolean[in.unpackArrayHeader()];
        in.enter();
        for (int i = 0; i < value.length; i++) {
            value[i] = in.unpackBoolean();
        }
        in.leave();
        return value;
    }

    static void write(Packer out, short[] value) {
        out.enterArray(value.length);
        for (short element : value) {
            out.packInt(element);
        }
        out.leave();
    }

    static short[] readShorts(Unpacker widened) {
        var in = numbers(widened);
        var value = new short[in.unpackArrayHeader()];
        in.enter();
        for (int i = 0; i < value.length; i++) {
            value[i] = in.unpackShort();
        }
        in.leave();
        return value;
    }

    static void write(Packer out, char[] value) {
        out.enterArray(value.length);
        for (char element : value) {
            out.packInt(element);
        }
        out.leave();
    }

    static char[] readChars(Unpacker in) {
        var value = new char[in.unpackArrayHeader()];
        in.enter();
        for (int i = 0; i < value.length; i++) {
            value[i] = in.unpackChar();
        }
        in.leave();
        return value;
    }

    static void write(Packer out, int[] value) {
        out.enterArray(value.length);
        for (int element : value) {
            out.packInt(element);
        }
        out.leave();
    }

    static int[] readInts(Unpacker widened) {
        var in = numbers(widened);
        var value = new int[in.unpackArrayHeader()];
        in.enter();
        for (int i = 0; i < value.length; i++) {
            value[i] = in.unpackInt();
        }
        in.leave();
        return value;
    }

    static void write(Packer out, long[] value) {
        out.enterArray(value.length);
        for (long element : value) {
            out.packLong(element);
        }
        out.leave();
    }

    static long[] readLongs(Unpacker widened) {
        var in = numbers(widened);
        var value = new long[in.unpackArrayHeader()];
        in.enter();
        for (int i = 0; i < value.length; i++) {
            value[i] = in.unpackLong();
        }
        in.leave();
        return value;
    }

    static void write(Packer out, float[] value) {
        out.enterArray(value.length);
        for (float element : value) {
            out.packFloat(element);
        }
        out.leave();
    }

    static float[] readFloats(Unpacker widened) {
        var in = numbers(widened);
        var value = new float[in.unpackArrayHeader()];
        in.enter();
        for (int i = 0; i < value.length; i++) {
            value[i] = in.unpackFloat();
        }
        in.leave();
        return value;
    }

    static void write(Packer out, double[] value) {
        out.enterArray(value.length);
        for (double element : value) {
            out.packDouble(element);
        }
        out.leave();
    }

    static double[] readDoubles(Unpacker widened) {
        var in = numbers(widened);
        var value = new double[in.unpackArrayHeader()];
        in.enter();
        for (int i = 0; i < value.length; i++) {
            value[i] = in.unpackDouble();
        }
        in.leave();
        return value;
    }

    /** Converts binary data to an array of integers, because a {@code byte[]} field may have been widened. */
    private static Unpacker numbers(Unpacker in) {
        if (!in.isBinary()) {
            return in;
        }
        var bytes = in.unpackBinary();
        var out = new Packer(Unpooled.buffer());
        out.packArrayHeader(bytes.length);
        for (byte each : bytes) {
            out.packInt(each);
        }
        return new Unpacker(out.buffer());
    }
}
