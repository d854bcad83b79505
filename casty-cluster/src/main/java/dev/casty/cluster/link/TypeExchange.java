package dev.casty.cluster.link;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.runtime.signature.Signatures;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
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
 * listeners, and a {@linkplain #MARK marker}. Earlier versions ignore the trailer and send none, so their values are
 * not checked.
 */
public final class TypeExchange {
    /** No MessagePack value starts with this byte. A value may end with it, in which case the trailer is empty. */
    private static final int MARK = 0xc1;
    /** Further headers are ignored. */
    private static final int MAX_TEXTS = 64;
    /** Limits the total length of the signatures stored for a peer. */
    private static final int MAX_CHARS = 1 << 20;

    /** Replaced rather than cleared when items may be lost, so that a concurrent sender updates the obsolete set. */
    private volatile Set<SentType> told = ConcurrentHashMap.newKeySet();
    /** The peer's signatures that are unchecked or incompatible. Confined to the event loop. */
    private final Map<Long, String> heard = new HashMap<>();

    private int heardChars;

    // ---- any thread

    /** Returns whether the type needs no trailer. Called for every message, so it must not allocate. */
    boolean isTold(SentType type) {
        return type.signature().equals(Signatures.UNKNOWN) || told.contains(type);
    }

    /**
     * Sends an item that ends with a value of the given type, adding a trailer if needed. Concurrent senders may each
     * announce the same type, which is harmless.
     */
    boolean say(
            SentType type, Map<String, String> texts, Consumer<ByteBuf> writing, Predicate<Consumer<ByteBuf>> link) {
        var known = told;
        boolean isNew = !isTold(type);
        if (!isNew && texts.isEmpty()) {
            return link.test(writing);
        }
        boolean said = link.test(out -> {
            writing.accept(out);
            var packer = new Packer(out);
            if (isNew) {
                packer.packLong(type.id());
                packer.packString(type.signature());
            }
            if (!texts.isEmpty()) {
                packer.packMapHeader(texts.size());
                texts.forEach((name, text) -> {
                    packer.packString(name);
                    packer.packString(text);
                });
            }
            out.writeByte(MARK);
        });
        if (said && isNew) {
            known.add(type);
        }
        return said;
    }

    /** Announces all types again, because earlier items may have been lost. */
    void restart() {
        told = ConcurrentHashMap.newKeySet();
    }

    // ---- event loop only

    /** Records the signature, if any, that follows the value at the buffer's reader index. */
    public void hear(ByteBuf value) {
        if (!hasType(value)) {
            return;
        }
        try {
            var in = new Unpacker(DeliveryTail.rest(value));
            if (in.hasRemaining() && in.nextType() == ValueType.INTEGER) {
                keep(in.unpackLong(), in.unpackString());
            }
        } catch (CodecException e) {
            // The error is reported when the value itself is decoded.
        }
    }

    /** Returns the headers, if any, that follow the value at the buffer's reader index. */
    public static Map<String, String> texts(ByteBuf value) {
        if (!hasType(value)) {
            return Map.of();
        }
        var texts = new HashMap<String, String>();
        try {
            var in = new Unpacker(DeliveryTail.rest(value));
            if (in.hasRemaining() && in.nextType() == ValueType.INTEGER) {
                in.skip();
                in.skip();
            }
            int count = in.hasRemaining() && in.nextType() == ValueType.MAP ? in.unpackMapHeader() : 0;
            for (int i = 0; i < Math.min(count, MAX_TEXTS); i++) {
                texts.put(in.unpackString(), in.unpackString());
            }
        } catch (CodecException e) {
            // The trailer held only the marker. The message can be handled without headers.
        }
        return texts;
    }

    /** Returns whether the value may be followed by a trailer. */
    static boolean hasType(ByteBuf value) {
        return value.isReadable() && (value.getByte(value.writerIndex() - 1) & 0xff) == MARK;
    }

    private void keep(long id, String signature) {
        if (heardChars + signature.length() <= MAX_CHARS) {
            var before = heard.put(id, signature);
            heardChars += signature.length() - (before == null ? 0 : before.length());
        }
    }

    /**
     * Checks that this node can read the type as the peer writes it.
     *
     * @throws CodecException naming the incompatibility
     */
    public void requireReadable(SentType type) {
        var written = heard.isEmpty() ? null : heard.get(type.id());
        if (written != null) {
            Signatures.requireReadable(written, type.signature());
            heard.remove(type.id());
            heardChars -= written.length();
        }
    }
}
