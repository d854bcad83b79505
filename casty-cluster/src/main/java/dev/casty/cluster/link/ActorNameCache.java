package dev.casty.cluster.link;

import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A cache of recently decoded actor names, which avoids allocating a string per message. Event loop only. */
public final class ActorNameCache {
    /** Must be a power of two. */
    private static final int SLOTS = 4096;

    private final ActorAddress.@Nullable Named[] recent = new ActorAddress.Named[SLOTS];

    ActorAddress.Named read(ByteBuf in) {
        int start = in.readerIndex();
        int length = Primitives.readVarint(in, ActorAddress.MAX_NAME_BYTES);
        int offset = in.arrayOffset() + in.readerIndex();
        if (length > in.readableBytes()) {
            return ActorAddress.readName(in.readerIndex(start));
        }
        int slot = hash(in.array(), offset, length) & (SLOTS - 1);
        var known = recent[slot];
        if (known != null && Arrays.equals(known.utf8(), 0, known.utf8().length, in.array(), offset, offset + length)) {
            in.skipBytes(length);
            return known;
        }
        var name = ActorAddress.readName(in.readerIndex(start));
        recent[slot] = name;
        return name;
    }

    private static int hash(byte[] bytes, int offset, int length) {
        int hash = 0;
        for (int at = offset; at < offset + length; at++) {
            hash = 31 * hash + bytes[at];
        }
        return hash ^ hash >>> 16;
    }
}
