package dev.casty.codec;

/** Skips a MessagePack value of any type, including nested values. */
final class ValueSkipper {
    private ValueSkipper() {}

    static void skip(Unpacker in) {
        int format = in.readFormat();
        if (Format.isFixint(format)) {
            return;
        } else if (Format.isFixmap(format)) {
            skipValues(in, 2 * in.count(format & Format.MAX_FIXCOUNT, 2));
        } else if (Format.isFixarray(format)) {
            skipValues(in, in.count(format & Format.MAX_FIXCOUNT, 1));
        } else if (Format.isFixstr(format)) {
            in.skipBytes(format & Format.MAX_FIXSTR);
        } else {
            skipOther(in, format);
        }
    }

    private static void skipOther(Unpacker in, int format) {
        switch (format) {
            case Format.NIL, Format.FALSE, Format.TRUE -> {}
            case Format.UINT8, Format.INT8 -> in.skipBytes(1);
            case Format.UINT16, Format.INT16 -> in.skipBytes(2);
            case Format.UINT32, Format.INT32, Format.FLOAT32 -> in.skipBytes(4);
            case Format.UINT64, Format.INT64, Format.FLOAT64 -> in.skipBytes(8);
            case Format.STR8, Format.BIN8 -> in.skipBytes(in.readSize(1));
            case Format.STR16, Format.BIN16 -> in.skipBytes(in.readSize(2));
            case Format.STR32, Format.BIN32 -> in.skipBytes(in.readSize(4));
            case Format.ARRAY16 -> skipValues(in, in.count(in.readSize(2), 1));
            case Format.ARRAY32 -> skipValues(in, in.count(in.readSize(4), 1));
            case Format.MAP16 -> skipValues(in, 2 * in.count(in.readSize(2), 2));
            case Format.MAP32 -> skipValues(in, 2 * in.count(in.readSize(4), 2));
            default -> skipExtension(in, format);
        }
    }

    /** An extension value has a type byte that is not included in its length. */
    private static void skipExtension(Unpacker in, int format) {
        switch (format) {
            case Format.EXT8 -> in.skipBytes(1 + in.readSize(1));
            case Format.EXT16 -> in.skipBytes(1 + in.readSize(2));
            case Format.EXT32 -> in.skipBytes(1 + in.readSize(4));
            default -> {
                if (format < Format.FIXEXT1 || format > Format.FIXEXT16) {
                    throw in.unexpected("a value", format);
                }
                in.skipBytes(1 + (1L << (format - Format.FIXEXT1)));
            }
        }
    }

    /** The recursion is bounded by the nesting limit in {@link Unpacker#enterEncoded}. */
    private static void skipValues(Unpacker in, int count) {
        in.enterEncoded();
        for (int i = 0; i < count; i++) {
            skip(in);
        }
        in.leave();
    }
}
