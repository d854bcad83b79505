package dev.casty.cluster.replicated.eventual;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.link.Capability;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.replicated.versions.VectorVersion;
import dev.casty.cluster.replicated.versions.VersionedState;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.PayloadCodec;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Encodes, sends and decodes the messages that replicate {@code ONE} actors. Confined to the event loop. */
final class VersionMessages {
    private static final int FULL = 1;
    private static final int DELTA = 2;
    private static final int ACK = 3;
    private static final int REQUEST = 4;
    private static final int NONE = 5;
    /** A chunk of a {@link #FULL} state that is too large for one message, for a peer without fragments. */
    private static final int CHUNK = 6;

    private final PeerLinks links;
    private final MessageLimits limits;
    private final Receiver receiver;
    /** The partly received state from each peer, by storage ID. */
    private final Map<Long, Transfer> transfers = new HashMap<>();

    private long lastTransferId;

    VersionMessages(PeerLinks links, MessageLimits limits, Receiver receiver) {
        this.links = links;
        this.limits = limits;
        this.receiver = receiver;
    }

    /** The handler of incoming messages. */
    interface Receiver {
        /**
         * Receives a peer's full state.
         *
         * @param base the last version known to be on all replicas, if the peer has changed the state since
         */
        void fullState(Sender from, String key, VersionedState theirs, @Nullable VersionedState base);

        void change(Sender from, String key, VectorVersion before, VectorVersion after, Entry entry);

        void onAcknowledged(Sender from, String key, VectorVersion version);

        /** Receives a request for the local version. */
        void onRequest(Sender from, String key);

        /** Receives the response of a peer that has no version. */
        void noVersion(Sender from, String key);
    }

    /** A peer and its storage ID. */
    record Sender(Peer peer, long storageId) {}

    /** The chunks received so far of a transfer that the sender has numbered. */
    private record Transfer(long transferId, ByteBuf bytes) {}

    // ---- outgoing

    void change(Peer to, String key, VectorVersion before, VectorVersion after, Entry entry) {
        send(to, DELTA, key, entry.payload().length, out -> {
            before.write(out);
            after.write(out);
            PayloadCodec.writeEntry(out, entry);
        });
    }

    void fullState(Peer to, String key, VersionedState current, @Nullable VersionedState base) {
        long bytes =
                PayloadCodec.bytesOf(current.entries()) + (base == null ? 0 : PayloadCodec.bytesOf(base.entries()));
        if (links.to(to).supports(Capability.FRAGMENTS)) {
            send(to, FULL, key, bytes, out -> VersionStore.writeWithBase(out, current, base));
            return;
        }
        var encoded = Unpooled.buffer();
        VersionStore.writeWithBase(encoded, current, base);
        int max = limits.maxMessageBytes();
        if (encoded.readableBytes() <= max) {
            send(to, FULL, key, out -> out.writeBytes(encoded));
            return;
        }
        long transferId = ++lastTransferId;
        while (encoded.isReadable()) {
            boolean isFirst = encoded.readerIndex() == 0;
            var chunk = encoded.readSlice(Math.min(max, encoded.readableBytes()));
            send(
                    to,
                    CHUNK,
                    key,
                    out -> out.writeLong(transferId)
                            .writeBoolean(isFirst)
                            .writeBoolean(!encoded.isReadable())
                            .writeBytes(chunk));
        }
    }

    /** Returns whether too much data is already queued for a peer. */
    boolean isCongested(Peer peer) {
        var link = links.to(peer);
        return link.isCongested(link.bulk().bytesAheadOf(Long.MAX_VALUE));
    }

    /** Returns whether a peer accepts an entry as a {@link #change}. It accepts any full state. */
    boolean accepts(Peer peer, Entry entry) {
        return entry.payload().length <= limits.maxMessageBytes()
                || links.to(peer).supports(Capability.FRAGMENTS);
    }

    void acknowledge(Peer to, String key, VectorVersion version) {
        send(to, ACK, key, version::write);
    }

    void request(Peer to, String key) {
        send(to, REQUEST, key, out -> {});
    }

    void noVersion(Peer to, String key) {
        send(to, NONE, key, out -> {});
    }

    private void send(Peer to, int kind, String key, Consumer<ByteBuf> body) {
        send(to, kind, key, 0, body);
    }

    private void send(Peer to, int kind, String key, long payloadBytes, Consumer<ByteBuf> body) {
        links.to(to).bulk().send(key, payloadBytes, out -> {
            Primitives.writeString(out.writeByte(ItemKind.VERSION).writeByte(kind), key);
            body.accept(out);
        });
    }

    // ---- incoming

    /** Decodes a message. Ignores it if the sender has not announced its storage ID. */
    void received(Sender from, ByteBuf item) {
        int kind = Primitives.readByte(item);
        var key = Primitives.readString(item, ShardedName.MAX_KEY_BYTES);
        if (ShardedName.parse(key).consistency() != Consistency.ONE) {
            throw new MalformedException(key + " has no versions, because its consistency is not ONE");
        }
        if (from.storageId() == 0) {
            return;
        }
        switch (kind) {
            case FULL -> fullState(from, key, item);
            case CHUNK -> onChunk(from, key, item);
            case DELTA ->
                receiver.change(
                        from, key, VectorVersion.read(item), VectorVersion.read(item), PayloadCodec.readEntry(item));
            case ACK -> receiver.onAcknowledged(from, key, VectorVersion.read(item));
            case REQUEST -> receiver.onRequest(from, key);
            case NONE -> receiver.noVersion(from, key);
            default -> throw new MalformedException("unknown version message kind " + kind);
        }
    }

    private void fullState(Sender from, String key, ByteBuf encoded) {
        receiver.fullState(from, key, VersionedState.read(encoded), VersionStore.readBase(encoded));
    }

    private void onChunk(Sender from, String key, ByteBuf chunk) {
        long transferId = Primitives.readLong(chunk);
        if (Primitives.readByte(chunk) != 0) {
            transfers.put(from.storageId(), new Transfer(transferId, Unpooled.buffer()));
        }
        boolean isLast = Primitives.readByte(chunk) != 0;
        var transfer = transfers.get(from.storageId());
        if (transfer == null || transfer.transferId() != transferId) {
            return; // an earlier chunk was lost
        }
        transfer.bytes().writeBytes(chunk);
        if (isLast) {
            transfers.remove(from.storageId());
            fullState(from, key, transfer.bytes());
        }
    }

    /** Discards a partial transfer from a peer whose messages may have been lost. */
    void discardTransfer(long storageId) {
        transfers.remove(storageId);
    }
}
