package dev.casty.cluster.previous;

import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reassembles the large states of {@code ONE} actors that the previous release sends in chunks, to a peer whose
 * {@link Capabilities} it doesn't have yet. Confined to the event loop.
 */
public final class ChunkedStates {
    /** The kind of the version message that carries a chunk. */
    public static final int KIND = 6;

    /** The partly received state from each peer, by storage ID. */
    private final Map<Long, Transfer> transfers = new HashMap<>();

    /** The chunks received so far of a transfer that the sender has numbered. */
    private record Transfer(long id, ByteBuf bytes) {}

    /** Adds a chunk, and passes the encoded state on if it is complete. */
    public void add(long storageId, ByteBuf chunk, Consumer<ByteBuf> receiver) {
        long id = Primitives.readLong(chunk);
        boolean isFirst = Primitives.readByte(chunk) != 0;
        boolean isLast = Primitives.readByte(chunk) != 0;
        if (isFirst) {
            transfers.put(storageId, new Transfer(id, Unpooled.buffer()));
        }
        var transfer = transfers.get(storageId);
        if (transfer == null || transfer.id() != id) {
            return; // an earlier chunk was lost
        }
        transfer.bytes().writeBytes(chunk);
        if (isLast) {
            transfers.remove(storageId);
            receiver.accept(transfer.bytes());
        }
    }

    /** Discards a partial transfer from a peer whose messages may have been lost. */
    public void discard(long storageId) {
        transfers.remove(storageId);
    }
}
