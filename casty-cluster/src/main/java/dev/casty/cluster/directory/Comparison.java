package dev.casty.cluster.directory;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;

/**
 * A summary of one node's directory, exchanged during anti-entropy to find the buckets that differ.
 *
 * @param latest the highest registration version that the sender has seen
 * @param sums a checksum for each bucket of names
 * @param all whether the checksums cover all actors, or only those bound to a node
 * @param isBriefing whether this digest completes a handoff of entries to the receiver
 * @param asks whether the sender requests entries itself, so that the receiver needn't push them
 * @param isPrevious whether the sender runs the previous version, which sends no flags and has no home nodes
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Comparison(long latest, long[] sums, boolean all, boolean isBriefing, boolean asks, boolean isPrevious) {
    private static final int ALL = 1;
    private static final int BRIEFING = 2;
    private static final int ASKS = 4;

    void write(ByteBuf out) {
        Primitives.writeNumber(out, latest);
        for (long each : sums) {
            out.writeLong(each);
        }
        out.writeByte((all ? ALL : 0) | (isBriefing ? BRIEFING : 0) | (asks ? ASKS : 0));
    }

    static Comparison read(ByteBuf in) {
        long latest = Primitives.readNumber(in);
        var sums = new long[Directory.SHARES];
        if (in.readableBytes() < sums.length * Long.BYTES) {
            throw new MalformedException("expected " + sums.length + " checksums");
        }
        for (int share = 0; share < sums.length; share++) {
            sums[share] = in.readLong();
        }
        if (!in.isReadable()) {
            return new Comparison(latest, sums, true, false, false, true);
        }
        int flags = Primitives.readByte(in);
        return new Comparison(latest, sums, (flags & ALL) != 0, (flags & BRIEFING) != 0, (flags & ASKS) != 0, false);
    }
}
