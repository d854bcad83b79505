package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.tracked.edit.Bytes;
import dev.casty.runtime.durable.tracked.edit.EditReader;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/**
 * Applies stored edits to a stored collection without the actor's class. Keys, values and
 * elements stay encoded, and are equal if their bytes are.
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
        var plain = OrderMarks.withPlainKeys(base);
        var all = ByteBuffer.allocate(plain.length + edits.length)
                .put(plain)
                .put(edits)
                .array();
        var in = reader(all);
        var out = Unpooled.buffer(all.length);
        // Raw keys can't be compared, so a sorted collection is replayed on an unsorted one.
        switch (in.nextType()) {
            case MAP -> replayOnMap(in, Bytes.codec(all), new Packer(out));
            case ARRAY -> replayOnArray(in, Bytes.codec(all), new Packer(out));
            default -> throw new CodecException("the edited value is not a collection");
        }
        var result = ByteBufUtil.getBytes(out);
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

    private static void replayOnArray(Unpacker in, Codec<Bytes> raw, Packer out) {
        var codec = Codecs.list(raw);
        var elements = new RawElements(in.unpack(codec), raw);
        while (in.hasRemaining()) {
            EditReader.replay(in, elements::replayNext);
        }
        codec.write(out, elements.current());
    }

    private static void replayOnMap(Unpacker in, Codec<Bytes> raw, Packer out) {
        var codec = Codecs.linkedHashMap(raw, raw);
        var map = in.unpack(codec);
        var tracked = (TrackedCollection) TrackedCollection.ofMap(map, raw, raw);
        while (in.hasRemaining()) {
            tracked.replay(in);
        }
        codec.write(out, map);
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
