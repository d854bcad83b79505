package dev.casty.runtime.operations.backup;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;

/**
 * A request to a node's {@link CutService}. It names no file. Readers ignore anything after the values that they know,
 * so a later version can append more.
 *
 * @param cut the id of the cut, which the requesting node has chosen at random
 * @param segment the segment to read, and otherwise 0
 * @param offset the offset to read from, and otherwise 0
 */
record CutRequest(Step step, long cut, long segment, int offset) {
    enum Step {
        /** Returns whether the node has a journal, and the reason why that can't be backed up or an empty string. */
        PROBE,
        /** Returns the first segment and the number of segments, once the journal has paused. */
        PAUSE,
        /** Returns whether the journal was still paused. */
        RESUME,
        /** Returns the next bytes of a segment, or none at its end. */
        READ,
        RELEASE
    }

    CutRequest(Step step, long cut) {
        this(step, cut, 0, 0);
    }

    byte[] toBytes() {
        return encode(out -> {
            out.packString(step.name());
            out.packLong(cut);
            out.packLong(segment);
            out.packInt(offset);
        });
    }

    static CutRequest parse(byte[] bytes) {
        var in = reader(bytes);
        return new CutRequest(Step.valueOf(in.unpackString()), in.unpackLong(), in.unpackLong(), in.unpackInt());
    }

    static byte[] encode(Consumer<Packer> writer) {
        var out = new Packer(Unpooled.buffer());
        writer.accept(out);
        return ByteBufUtil.getBytes(out.buffer());
    }

    static Unpacker reader(byte[] bytes) {
        return new Unpacker(Unpooled.wrappedBuffer(bytes));
    }
}
