package dev.casty.cluster.replicated.keys;

import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.KeyPage;
import io.netty.buffer.ByteBuf;

/**
 * A request for the keys of one shard that have a state of an actor class.
 *
 * @param type the stable name of the class
 * @param prefix the start of the keys, including their scope, as in {@code quorum-3:/cart-}
 * @param after the last key of the previous page, or an empty string
 * @param isExact whether the prefix is the only key of interest
 */
record KeyQuery(Shard shard, String type, String prefix, String after, boolean isExact) {

    /** Keeps a response below the size of a frame, and limits the number of states in the owner's memory. */
    static final int PAGE_SIZE = 128;

    KeyQuery next(KeyPage page) {
        return new KeyQuery(shard, type, prefix, page.next(), isExact);
    }

    void write(ByteBuf out) {
        shard.write(out);
        Primitives.writeString(out, type);
        Primitives.writeString(out, prefix);
        Primitives.writeString(out, after);
        out.writeBoolean(isExact);
    }

    static KeyQuery read(ByteBuf in) {
        return new KeyQuery(
                Shard.read(in),
                Primitives.readString(in, EncodedSpec.MAX_TYPE_BYTES),
                Primitives.readString(in, ShardedName.MAX_KEY_BYTES),
                Primitives.readString(in, ShardedName.MAX_KEY_BYTES),
                Primitives.readByte(in) != 0);
    }
}
