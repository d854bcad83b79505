package dev.casty.cluster.replicas;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.replication.MessageCodec;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.versions.Version;
import dev.casty.cluster.versions.Versioned;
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
    private static final int WANT = 4;
    private static final int NONE = 5;
    /** A chunk of a {@link #FULL} state that is too large for one message. */
    private static final int PIECE = 6;

    private final PeerLinks links;
    private final Limits limits;
    private final Receiver receiver;
    /** The partly received state from each peer, by storage ID. */
    private final Map<Long, Pieces> arriving = new HashMap<>();

    private long lastInPieces;

    VersionMessages(PeerLinks links, Limits limits, Receiver receiver) {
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
        void copy(Sender from, String key, Versioned theirs, @Nullable Versioned base);

        void change(Sender from, String key, Version before, Version after, Entry entry);

        void acknowledged(Sender from, String key, Version version);

        /** Receives a request for the local version. */
        void wanted(Sender from, String key);

        /** Receives the response of a peer that has no version. */
        void nothing(Sender from, String key);
    }

    /** A peer and its storage ID. */
    record Sender(Peer peer, long store) {}

    /** The chunks received so far of a transfer that the sender has numbered. */
    private record Pieces(long number, ByteBuf bytes) {}

    // ---- outgoing

    void change(Peer to, String key, Version before, Version after, Entry entry) {
        say(to, DELTA, key, out -> {
            before.write(out);
            after.write(out);
            PayloadCodec.writeEntry(out, entry);
        });
    }

    void copy(Peer to, String key, Versioned current, @Nullable Versioned base) {
        var copy = Unpooled.buffer();
        current.write(copy);
        UncoordinatedStore.writeBase(copy, base);
        int max = limits.maxMessageBytes();
        if (copy.readableBytes() <= max) {
            say(to, FULL, key, out -> out.writeBytes(copy));
            return;
        }
        long number = ++lastInPieces;
        while (copy.isReadable()) {
            boolean isFirst = copy.readerIndex() == 0;
            var piece = copy.readSlice(Math.min(max, copy.readableBytes()));
            say(
                    to,
                    PIECE,
                    key,
                    out -> out.writeLong(number)
                            .writeBoolean(isFirst)
                            .writeBoolean(!copy.isReadable())
                            .writeBytes(piece));
        }
    }

    void acknowledge(Peer to, String key, Version version) {
        say(to, ACK, key, version::write);
    }

    void want(Peer to, String key) {
        say(to, WANT, key, out -> {});
    }

    void nothing(Peer to, String key) {
        say(to, NONE, key, out -> {});
    }

    private void say(Peer to, int what, String key, Consumer<ByteBuf> rest) {
        links.to(to).say(out -> {
            Primitives.writeText(out.writeByte(ItemKind.VERSION).writeByte(what), key);
            rest.accept(out);
        });
    }

    // ---- incoming

    /** Decodes a message. Ignores it if the sender has not announced its storage ID. */
    void received(Sender from, ByteBuf item) {
        int what = Primitives.readByte(item);
        var key = Primitives.readText(item, MessageCodec.MAX_KEY_BYTES);
        if (ReplicaName.parse(key).consistency() != Consistency.ONE) {
            throw new MalformedException(key + " has no versions, because its consistency is not ONE");
        }
        if (from.store() == 0) {
            return;
        }
        switch (what) {
            case FULL -> copy(from, key, item);
            case PIECE -> piece(from, key, item);
            case DELTA ->
                receiver.change(from, key, Version.read(item), Version.read(item), PayloadCodec.readEntry(item));
            case ACK -> receiver.acknowledged(from, key, Version.read(item));
            case WANT -> receiver.wanted(from, key);
            case NONE -> receiver.nothing(from, key);
            default -> throw new MalformedException("unknown version message kind " + what);
        }
    }

    private void copy(Sender from, String key, ByteBuf whole) {
        receiver.copy(from, key, Versioned.read(whole), UncoordinatedStore.readBase(whole));
    }

    private void piece(Sender from, String key, ByteBuf piece) {
        long number = Primitives.readLong(piece);
        if (Primitives.readByte(piece) != 0) {
            arriving.put(from.store(), new Pieces(number, Unpooled.buffer()));
        }
        boolean isLast = Primitives.readByte(piece) != 0;
        var known = arriving.get(from.store());
        if (known == null || known.number() != number) {
            return; // an earlier chunk was lost
        }
        known.bytes().writeBytes(piece);
        if (isLast) {
            arriving.remove(from.store());
            copy(from, key, known.bytes());
        }
    }

    /** Discards a partial transfer from a peer whose messages may have been lost. */
    void interrupted(long store) {
        arriving.remove(store);
    }
}
