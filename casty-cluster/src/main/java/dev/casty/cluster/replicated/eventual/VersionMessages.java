package dev.casty.cluster.replicated.eventual;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.previous.ChunkedStates;
import dev.casty.cluster.replicated.versions.VectorVersion;
import dev.casty.cluster.replicated.versions.VersionedState;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.PayloadCodec;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Encodes, sends and decodes the messages that replicate {@code ONE} actors. Confined to the event loop. */
final class VersionMessages {
    private static final int FULL = 1;
    private static final int DELTA = 2;
    private static final int ACK = 3;
    private static final int REQUEST = 4;
    private static final int NONE = 5;

    private final PeerLinks links;
    private final Receiver receiver;
    private final ChunkedStates chunks = new ChunkedStates();

    VersionMessages(PeerLinks links, Receiver receiver) {
        this.links = links;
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
        send(to, FULL, key, bytes, out -> VersionStore.writeWithBase(out, current, base));
    }

    /** Returns whether too much data is already queued for a peer. */
    boolean isCongested(Peer peer) {
        var link = links.to(peer);
        return link.isCongested(link.bulk().bytesAheadOf(Long.MAX_VALUE));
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
            case ChunkedStates.KIND -> chunks.add(from.storageId(), item, whole -> fullState(from, key, whole));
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

    /** Discards a partial transfer from a peer whose messages may have been lost. */
    void discardTransfer(long storageId) {
        chunks.discard(storageId);
    }
}
