package dev.casty.runtime.durable.tracked;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/**
 * Applies stored edits to a stored collection without the actor's class, through a {@link RawCollection}.
 */
public final class RawEdits {
    private RawEdits() {}

    /**
     * Returns the encoded collection after its edits.
     *
     * @param base the encoded collection before the edits
     * @param edits one array for each entry that has edits, oldest first
     * @throws CodecException if the edits can't be applied
     */
    public static byte[] apply(byte[] base, byte[] edits) {
        var collection = RawCollection.of(base);
        collection.apply(edits);
        var result = collection.encode(collection.head(Integer.MAX_VALUE));
        return OrderMarks.isAt(base, 0) ? OrderMarks.marked(result) : result;
    }

    /**
     * Like {@link #apply}, for a result that will be stored.
     *
     * @throws CodecException also if a sorted collection can't record its ordering. Its base and its edits must then be
     *     stored separately
     */
    public static byte[] applyKeepingOrder(byte[] base, byte[] edits) {
        var result = apply(base, edits);
        if (OrderMarks.isAt(base, 0) && !OrderMarks.isAt(result, 0)) {
            throw new CodecException(
                    "a large collection whose first key is longer than 64 KiB can't record its ordering");
        }
        return result;
    }

    /** Concatenates several arrays of edits into one. */
    public static byte[] concat(byte[] edits) {
        var in = reader(edits);
        var bodies = Unpooled.buffer(edits.length);
        int count = 0;
        while (in.hasRemaining()) {
            int values = in.unpackArrayHeader();
            int start = in.offset();
            for (int left = values; left > 0; left--) {
                in.skip();
            }
            bodies.writeBytes(edits, start, in.offset() - start);
            count += values;
        }
        var out = Unpooled.buffer(edits.length + Integer.BYTES + 1);
        new Packer(out).packArrayHeader(count);
        return ByteBufUtil.getBytes(out.writeBytes(bodies));
    }

    private static Unpacker reader(byte[] bytes) {
        return new Unpacker(Unpooled.wrappedBuffer(bytes));
    }
}
