package dev.casty.journal.tool.value;

import io.netty.buffer.ByteBuf;

/**
 * The mark of a case-insensitive collection, or one that is sorted by {@code BigDecimal}. In MessagePack it is a 32-bit
 * header for a size that would fit in a shorter one, and in an export file it is a keyword before the opening bracket.
 */
final class SortMark {
    static final String KEYWORD = "sorted";
    static final int MAX_SIZE = 0xffff;

    private static final byte ARRAY32 = (byte) 0xdd;
    private static final byte MAP32 = (byte) 0xdf;

    private SortMark() {}

    static boolean isAt(byte[] bytes, int offset) {
        return offset + Integer.BYTES < bytes.length
                && (bytes[offset] == ARRAY32 || bytes[offset] == MAP32)
                && bytes[offset + 1] == 0
                && bytes[offset + 2] == 0;
    }

    static void writeHeader(ByteBuf out, boolean isMap, int size) {
        out.writeByte(isMap ? MAP32 : ARRAY32).writeInt(size);
    }
}
