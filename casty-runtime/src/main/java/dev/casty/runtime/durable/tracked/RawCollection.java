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
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stored collection to which edits can be applied without the actor's class. Keys, values and elements stay encoded, and
 * are equal if their bytes are. They can't be compared, so a sorted collection is replayed on an unsorted one. Not thread-safe.
 */
public abstract sealed class RawCollection {
    private static final Bytes NIL = new Bytes(new byte[] {(byte) 0xc0});

    private RawCollection() {}

    /**
     * Splits an encoded collection into its elements.
     *
     * @throws CodecException if it is none
     */
    public static RawCollection of(byte[] encoded) {
        var plain = OrderMarks.withPlainKeys(encoded);
        var in = reader(plain);
        var raw = Bytes.codec(plain);
        return switch (in.nextType()) {
            case MAP -> new OfMap(in.unpack(Codecs.linkedHashMap(raw, raw)));
            case ARRAY -> new OfArray(new RawElements(in.unpack(Codecs.list(raw))));
            default -> throw new CodecException("the edited value is not a collection");
        };
    }

    private static Unpacker reader(byte[] bytes) {
        return new Unpacker(Unpooled.wrappedBuffer(bytes));
    }

    /**
     * Applies one array of edits for each entry, oldest first.
     *
     * @throws CodecException if they can't be applied, which leaves the collection unusable
     */
    public final void apply(byte[] edits) {
        var raw = Bytes.codec(edits);
        for (var in = reader(edits); in.hasRemaining(); ) {
            replay(in, raw);
        }
    }

    abstract void replay(Unpacker in, Codec<Bytes> raw);

    /** Returns the number of elements or entries. */
    public abstract int size();

    /** Returns the first elements, or the keys and values of the first entries. */
    public final List<Bytes> head(int limit) {
        return first(limit)
                .map(each -> Objects.<Bytes>requireNonNullElse(each, NIL))
                .toList();
    }

    /** The codecs of collections read a nil as null. */
    abstract Stream<? extends @Nullable Bytes> first(int limit);

    abstract void writeHeader(int values, Packer out);

    /** Encodes a result of {@link #head} as a collection. */
    public final byte[] encode(List<Bytes> head) {
        var out = Unpooled.buffer(1
                + Integer.BYTES
                + head.stream().mapToInt(each -> each.value().length).sum());
        writeHeader(head.size(), new Packer(out));
        head.forEach(each -> out.writeBytes(each.value()));
        return ByteBufUtil.getBytes(out);
    }

    private static final class OfArray extends RawCollection {
        private final RawElements elements;

        OfArray(RawElements elements) {
            this.elements = elements;
        }

        @Override
        void replay(Unpacker in, Codec<Bytes> raw) {
            EditReader.replay(in, edit -> elements.replayNext(edit, raw));
        }

        @Override
        public int size() {
            return elements.current().size();
        }

        @Override
        Stream<Bytes> first(int limit) {
            return elements.current().stream().limit(limit);
        }

        @Override
        void writeHeader(int values, Packer out) {
            out.packArrayHeader(values);
        }
    }

    private static final class OfMap extends RawCollection {
        private final SequencedMap<Bytes, Bytes> map;

        OfMap(SequencedMap<Bytes, Bytes> map) {
            this.map = map;
        }

        @Override
        void replay(Unpacker in, Codec<Bytes> raw) {
            ((TrackedCollection) TrackedCollection.ofMap(map, raw, raw)).replay(in);
        }

        @Override
        public int size() {
            return map.size();
        }

        @Override
        Stream<Bytes> first(int limit) {
            return map.entrySet().stream().limit(limit).flatMap(each -> Stream.of(each.getKey(), each.getValue()));
        }

        @Override
        void writeHeader(int values, Packer out) {
            out.packMapHeader(values / 2);
        }
    }
}
