package dev.casty.cluster.link;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.runtime.durable.signature.Signatures;
import io.netty.buffer.ByteBuf;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Exchanges type signatures with one peer, so that different application versions detect incompatible types instead of,
 * for example, reading an {@code Instant} as a {@code Duration}.
 *
 * <p>The first value of each type is followed by a trailer: the type's id and signature, any headers for message
 * listeners, and a {@linkplain #MARK marker}.
 */
public final class TypeExchange {
    /** No MessagePack value starts with this byte. A value may end with it, in which case the trailer is empty. */
    private static final int MARK = 0xc1;
    /** Further headers are ignored. */
    private static final int MAX_HEADERS = 64;
    /** Limits the total length of the signatures stored for a peer. */
    private static final int MAX_CHARS = 1 << 20;

    /** Replaced rather than cleared when items may be lost, so that a concurrent sender updates the obsolete set. */
    private volatile Set<SentType> announced = ConcurrentHashMap.newKeySet();
    /** The peer's signatures that are unchecked or incompatible. Confined to the event loop. */
    private final Map<Long, String> peerSignatures = new HashMap<>();

    private int peerSignatureChars;

    /** The ids of the readable types of which the peer has another version. Confined to the event loop. */
    private final Set<Long> otherVersions = new HashSet<>();

    // ---- any thread

    /** Returns whether the type needs no trailer. Called for every message, so it must not allocate. */
    boolean isAnnounced(SentType type) {
        return type.signature().equals(Signatures.UNKNOWN) || announced.contains(type);
    }

    /**
     * Sends an item that ends with a value of the given type, adding a trailer if needed. Concurrent senders may each
     * announce the same type, which is harmless.
     */
    boolean send(
            SentType type, Map<String, String> headers, Consumer<ByteBuf> writer, Predicate<Consumer<ByteBuf>> link) {
        var known = announced;
        boolean isNew = !isAnnounced(type);
        if (!isNew && headers.isEmpty()) {
            return link.test(writer);
        }
        boolean sent = link.test(out -> {
            writer.accept(out);
            var packer = new Packer(out);
            if (isNew) {
                packer.packLong(type.id());
                packer.packString(type.signature());
            }
            if (!headers.isEmpty()) {
                packer.packMapHeader(headers.size());
                headers.forEach((name, text) -> {
                    packer.packString(name);
                    packer.packString(text);
                });
            }
            out.writeByte(MARK);
        });
        if (sent && isNew) {
            known.add(type);
        }
        return sent;
    }

    /** Announces all types again, because earlier items may have been lost. */
    void restart() {
        announced = ConcurrentHashMap.newKeySet();
    }

    // ---- event loop only

    /** Records the signature, if any, that follows the value at the buffer's reader index. */
    public void readSignature(ByteBuf value) {
        if (!hasTrailer(value)) {
            return;
        }
        try {
            var in = new Unpacker(DeliveryTrailer.rest(value));
            if (in.hasRemaining() && in.nextType() == ValueType.INTEGER) {
                keep(in.unpackLong(), in.unpackString());
            }
        } catch (CodecException _) {
            // The error is reported when the value itself is decoded.
        }
    }

    /** Returns the headers, if any, that follow the value at the buffer's reader index. */
    public static Map<String, String> headers(ByteBuf value) {
        if (!hasTrailer(value)) {
            return Map.of();
        }
        var headers = new HashMap<String, String>();
        try {
            var in = new Unpacker(DeliveryTrailer.rest(value));
            if (in.hasRemaining() && in.nextType() == ValueType.INTEGER) {
                in.skip();
                in.skip();
            }
            int count = in.hasRemaining() && in.nextType() == ValueType.MAP ? in.unpackMapHeader() : 0;
            for (int i = 0; i < Math.min(count, MAX_HEADERS); i++) {
                headers.put(in.unpackString(), in.unpackString());
            }
        } catch (CodecException _) {
            // The trailer held only the marker. The message can be handled without headers.
        }
        return Collections.unmodifiableMap(headers);
    }

    /** Returns whether the value may be followed by a trailer. */
    static boolean hasTrailer(ByteBuf value) {
        return value.isReadable() && (value.getByte(value.writerIndex() - 1) & 0xff) == MARK;
    }

    private void keep(long id, String signature) {
        if (peerSignatureChars + signature.length() <= MAX_CHARS) {
            var before = peerSignatures.put(id, signature);
            peerSignatureChars += signature.length() - (before == null ? 0 : before.length());
        }
    }

    /**
     * Checks that this node can read the type as the peer writes it.
     *
     * @throws CodecException naming the incompatibility
     */
    public void requireReadable(SentType type) {
        var written = peerSignatures.isEmpty() ? null : peerSignatures.get(type.id());
        if (written != null) {
            Signatures.requireReadable(written, type.signature());
            peerSignatures.remove(type.id());
            peerSignatureChars -= written.length();
            if (!Signatures.withoutMarks(written).equals(Signatures.withoutMarks(type.signature()))) {
                otherVersions.add(type.id());
            }
        }
    }

    /** Returns whether {@link #requireReadable} has found that the peer has another version of the type. */
    public boolean hasOtherVersion(SentType type) {
        return !otherVersions.isEmpty() && otherVersions.contains(type.id());
    }
}
