package dev.casty.cluster.replicated.keys;

import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.KeyPage;
import io.netty.buffer.ByteBuf;

/** A node's response to a {@link KeyQuery}. */
sealed interface KeyResponse {

    int FOUND = 1;
    int REDIRECT = 2;
    int RETRY_LATER = 3;
    int MAX_REASON_BYTES = 8192;

    record Found(KeyPage page) implements KeyResponse {}

    /** The node with this storage ID owns the shard. */
    record Redirect(long storageId) implements KeyResponse {}

    record RetryLater(String reason) implements KeyResponse {}

    default void write(ByteBuf out) {
        switch (this) {
            case Found(var page) -> {
                Primitives.writeVarint(out.writeByte(FOUND), page.keys().size());
                page.keys().forEach(key -> Primitives.writeString(out, key));
                Primitives.writeString(out, page.next());
            }
            case Redirect(long storageId) -> out.writeByte(REDIRECT).writeLong(storageId);
            case RetryLater(var reason) -> Primitives.writeString(out.writeByte(RETRY_LATER), reason);
        }
    }

    static KeyResponse read(ByteBuf in) {
        int kind = Primitives.readByte(in);
        return switch (kind) {
            case FOUND -> new Found(readPage(in));
            case REDIRECT -> new Redirect(Primitives.readLong(in));
            case RETRY_LATER -> new RetryLater(Primitives.readString(in, MAX_REASON_BYTES));
            default -> throw new MalformedException("unknown response " + kind + " to a query for keys");
        };
    }

    private static KeyPage readPage(ByteBuf in) {
        int count = Primitives.readVarint(in, KeyQuery.PAGE_SIZE);
        var keys = Primitives.readList(in, count, rest -> Primitives.readString(rest, ShardedName.MAX_KEY_BYTES));
        return new KeyPage(keys, Primitives.readString(in, ShardedName.MAX_KEY_BYTES));
    }
}
