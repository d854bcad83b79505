package dev.casty.cluster.link;

import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A cache of recently decoded actor names, which avoids allocating a string per message. Event loop only. */
public final class RecentNames {
    /** Must be a power of two. */
    private static final int PLACES = 512;

    private final ActorAddress.@Nullable Named[] recent = new ActorAddress.Named[PLACES];

    ActorAddress.Named read(ByteBuf in) {
        int start = in.readerIndex();
        int length = Primitives.readNumber(in, ActorAddress.MAX_NAME_BYTES);
        int begin = in.arrayOffset() + in.readerIndex();
        if (length > in.readableBytes()) {
            return ActorAddress.readName(in.readerIndex(start));
        }
        int place = hash(in.array(), begin, length) & (PLACES - 1);
        var known = recent[place];
        if (known != null && Arrays.equals(known.utf8(), 0, known.utf8().length, in.array(), begin, begin + length)) {
            in.skipBytes(length);
            return known;
        }
        var name = ActorAddress.readName(in.readerIndex(start));
        recent[place] = name;
        return name;
    }

    private static int hash(byte[] bytes, int begin, int length) {
        int hash = 0;
        for (int at = begin; at < begin + length; at++) {
            hash = 31 * hash + bytes[at];
        }
        return hash ^ hash >>> 16;
    }
}
