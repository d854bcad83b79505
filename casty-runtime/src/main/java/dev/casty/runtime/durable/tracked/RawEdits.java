package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.function.Function;

/**
 * Applies stored edits to a stored collection without the actor's class, for inspection tools. Keys, values and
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
        var raw = new Raw(all);
        // Raw keys can't be compared, so a sorted collection is replayed on an unsorted one.
        var result = switch (reader(all).nextType()) {
            case MAP -> replay(all, Codecs.linkedHashMap(raw, raw), map -> TrackedCollection.ofMap(map, raw, raw));
            case ARRAY -> listOrSet(all, raw);
            default -> throw new CodecException("the edited value is not a collection");
        };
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

    /**
     * Tries both, because lists and sets are both stored as arrays. The only edits that are valid for either add new
     * elements or clear, which gives the same result. A deque's edits are those of a list.
     */
    private static byte[] listOrSet(byte[] all, Raw raw) {
        try {
            return replay(all, Codecs.list(raw), each -> TrackedCollection.ofList(each, raw));
        } catch (CodecException notAList) {
            return replay(all, Codecs.linkedHashSet(raw), each -> TrackedCollection.ofSet(each, raw));
        }
    }

    private static <C> byte[] replay(byte[] all, Codec<C> codec, Function<C, ?> track) {
        var in = reader(all);
        var collection = in.unpack(codec);
        var tracked = (TrackedCollection) track.apply(collection);
        while (in.hasRemaining()) {
            tracked.replay(in);
        }
        var out = Unpooled.buffer(all.length);
        codec.write(new Packer(out), collection);
        return ByteBufUtil.getBytes(out);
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

    /** Decodes any non-nil value as a slice of {@code source}, which must be the array that is being read. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Raw(byte[] source) implements Codec<ByteBuffer> {
        @Override
        public void write(Packer out, ByteBuffer value) {
            out.buffer().writeBytes(value.duplicate());
        }

        @Override
        public ByteBuffer read(Unpacker in) {
            int start = in.offset();
            in.skip();
            return ByteBuffer.wrap(source, start, in.offset() - start);
        }
    }
}
