package dev.casty.cluster.directory;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;

/**
 * A summary of one node's directory, exchanged during anti-entropy to find the buckets that differ.
 *
 * @param latest the highest registration version that the sender has seen
 * @param sums a checksum for each bucket of names, over the actors that are bound to a node
 * @param handoff the handoff of entries to the receiver that this digest completes
 * @param pulls whether the sender requests entries itself, so that the receiver needn't push them
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record DirectoryDigest(long latest, long[] sums, Handoff handoff, boolean pulls) {
    private static final int ENDS_HANDOFF = 2;
    private static final int PULLS = 4;
    private static final int IS_REPLY = 8;

    enum Handoff {
        NONE(0),
        /** The sender has seen the receiver join or recover. */
        UNSOLICITED(ENDS_HANDOFF),
        /** The sender answers a handoff of the receiver. */
        REPLY(ENDS_HANDOFF | IS_REPLY);

        private final int flags;

        Handoff(int flags) {
            this.flags = flags;
        }

        private static Handoff of(int flags) {
            if ((flags & ENDS_HANDOFF) == 0) {
                return NONE;
            }
            return (flags & IS_REPLY) == 0 ? UNSOLICITED : REPLY;
        }
    }

    void write(ByteBuf out) {
        Primitives.writeVarint(out, latest);
        for (long each : sums) {
            out.writeLong(each);
        }
        out.writeByte(handoff.flags | (pulls ? PULLS : 0));
    }

    static DirectoryDigest read(ByteBuf in) {
        long latest = Primitives.readVarint(in);
        var sums = new long[Directory.BUCKETS];
        if (in.readableBytes() < sums.length * Long.BYTES) {
            throw new MalformedException("expected " + sums.length + " checksums");
        }
        for (int bucket = 0; bucket < sums.length; bucket++) {
            sums[bucket] = in.readLong();
        }
        int flags = Primitives.readByte(in);
        return new DirectoryDigest(latest, sums, Handoff.of(flags), (flags & PULLS) != 0);
    }
}
