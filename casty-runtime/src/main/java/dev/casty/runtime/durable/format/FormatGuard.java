package dev.casty.runtime.durable.format;

import dev.casty.codec.Packer;
import dev.casty.journal.WakeTime;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Writes and recognizes the markers that stop older Casty versions from misreading a journal entry. One marker precedes
 * every entry that contains stashed deliveries or a tombstone. Versions that know neither read it as the name of
 * another actor class and reject the state, instead of dropping those parts.
 */
public final class FormatGuard {
    private static final String NAME = "(Casty with tombstones and stashed deliveries)";
    /** Follows the fields of a versioned state, which versions without migrations would misread. */
    private static final String VERSIONED = "(Casty with state migrations)";

    /** Precedes a map with events, which versions without events would drop. */
    private static final String EVENTS = "(Casty with events)";

    /** Follows the first marker in an entry with requests or calls, which the versions that know that one would drop. */
    private static final String CALLS = "(Casty with calls and idempotent requests)";

    private static final byte[] BYTES = encode(NAME);
    private static final byte[] CALLS_BYTES = encode(CALLS);

    private FormatGuard() {}

    /** Whether a stored class name is a format marker rather than the name of an actor class. */
    public static boolean isMarker(String type) {
        return type.equals(WakeTime.AUTHOR) || type.equals(NAME) || type.equals(VERSIONED) || type.equals(CALLS) || type.equals(EVENTS);
    }

    /** Whether an entry has the marker, which follows its wake time. */
    public static boolean isIn(byte[] payload) {
        int end = WakeTime.BYTES + BYTES.length;
        return payload.length >= end && Arrays.equals(payload, WakeTime.BYTES, end, BYTES, 0, BYTES.length);
    }

    /** Returns an entry that has a wake time, with the marker added. */
    public static byte[] addTo(byte[] payload) {
        return ByteBuffer.allocate(payload.length + BYTES.length)
                .put(payload, 0, WakeTime.BYTES)
                .put(BYTES)
                .put(payload, WakeTime.BYTES, payload.length - WakeTime.BYTES)
                .array();
    }

    /** Returns a snapshot without a prefix, with the marker for requests and calls before it. */
    public static byte[] addForCalls(byte[] snapshot) {
        return ByteBuffer.allocate(CALLS_BYTES.length + snapshot.length)
                .put(CALLS_BYTES)
                .put(snapshot)
                .array();
    }

    static void writeForCalls(Packer out) {
        out.buffer().writeBytes(CALLS_BYTES);
    }

    /** Writes the marker for events, as a map of its own, if the next map has any. */
    public static void writeIfEvents(boolean hasEvents, Packer out) {
        if (hasEvents) {
            out.packMapHeader(1);
            out.packString(EntryWriter.TYPE);
            out.packString(EVENTS);
        }
    }

    static void write(Packer out) {
        out.buffer().writeBytes(BYTES);
    }

    /** Writes a state's version, in a map of its own that starts with a marker. */
    public static void writeVersion(Packer out, int version) {
        out.packMapHeader(2);
        out.packString(EntryWriter.TYPE);
        out.packString(VERSIONED);
        out.packString(EntryWriter.VERSION);
        out.packInt(version);
    }

    /** The marker is a map of its own. */
    private static byte[] encode(String name) {
        var out = new Packer(Unpooled.buffer());
        out.packMapHeader(1);
        out.packString(EntryWriter.TYPE);
        out.packString(name);
        return ByteBufUtil.getBytes(out.buffer());
    }
}
