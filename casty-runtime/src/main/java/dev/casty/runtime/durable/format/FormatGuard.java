package dev.casty.runtime.durable.format;

import dev.casty.codec.Packer;
import dev.casty.journal.WakeTime;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes and recognizes the marker of a journal entry: a map that follows the wake time, and names a feature in place
 * of a class. A reader that doesn't know the name takes it for another actor class and rejects the state, so a marker
 * keeps a release from dropping a part that it doesn't know. An entry has only the marker of its last part.
 */
public final class FormatGuard {
    /** A key without a meaning in the marker for calls and events. */
    public static final String KEY = "@guard";

    private static final String TOMBSTONES = "(Casty with tombstones and stashed deliveries)";
    private static final String CALLS_AND_EVENTS = "(Casty with calls and events)";

    // Stored entries have these two instead of the ones above. They are only read.
    private static final String DELIVERY_TERMS = "(Casty with compensations and calls without a deadline)";
    private static final String SAGA_OBLIGATIONS = "(Casty with saga obligations)";

    /** Follows the fields of a versioned state. */
    private static final String VERSIONED = "(Casty with state migrations)";

    private static final Set<String> MARKER_NAMES =
            Set.of(WakeTime.AUTHOR, TOMBSTONES, VERSIONED, CALLS_AND_EVENTS, DELIVERY_TERMS, SAGA_OBLIGATIONS);

    private static final int FIRST_TOMBSTONES_PART = EntryWriter.partIndex(EntryWriter.STASH);
    private static final int FIRST_CALLS_AND_EVENTS_PART = EntryWriter.partIndex(EntryWriter.REQUESTS);

    private static final byte[] NONE = {};
    private static final byte[] TOMBSTONES_BYTES = encode(TOMBSTONES, false);
    private static final byte[] CALLS_AND_EVENTS_BYTES = encode(CALLS_AND_EVENTS, true);
    private static final byte[] DELIVERY_TERMS_BYTES = encode(DELIVERY_TERMS, true);
    private static final byte[] SAGA_OBLIGATIONS_BYTES = encode(SAGA_OBLIGATIONS, true);

    private FormatGuard() {}

    /** Whether a stored class name is a format marker rather than the name of an actor class. */
    public static boolean isMarker(String type) {
        return MARKER_NAMES.contains(type);
    }

    /** Whether an entry has a marker after its wake time. */
    public static boolean isIn(byte[] payload) {
        return has(payload, TOMBSTONES_BYTES)
                || has(payload, CALLS_AND_EVENTS_BYTES)
                || has(payload, DELIVERY_TERMS_BYTES)
                || has(payload, SAGA_OBLIGATIONS_BYTES);
    }

    private static boolean has(byte[] payload, byte[] marker) {
        int end = WakeTime.BYTES + marker.length;
        return payload.length >= end && Arrays.equals(payload, WakeTime.BYTES, end, marker, 0, marker.length);
    }

    /**
     * Returns a snapshot with the wake time and the marker that it needs, if any.
     *
     * @param parts indexed like {@link EntryWriter#PART_KEYS}; null for a part that the snapshot lacks
     */
    public static byte[] withPrefix(byte[] snapshot, long wakeMillis, @Nullable Object[] parts) {
        var marker = markerFor(parts);
        if (marker.length == 0 && wakeMillis == WakeTime.NEVER) {
            return snapshot;
        }
        var marked = ByteBuffer.allocate(marker.length + snapshot.length);
        return WakeTime.put(wakeMillis, marked.put(marker).put(snapshot).array());
    }

    /** Returns the encoded marker for an entry with these parts, which is empty if none is needed. */
    static byte[] markerFor(@Nullable Object[] parts) {
        for (int part = parts.length - 1; part >= FIRST_TOMBSTONES_PART; part--) {
            if (parts[part] != null) {
                return part >= FIRST_CALLS_AND_EVENTS_PART ? CALLS_AND_EVENTS_BYTES : TOMBSTONES_BYTES;
            }
        }
        return NONE;
    }

    /** Writes a state's version, in a map of its own that starts with a marker. */
    public static void writeVersion(Packer out, int version) {
        out.packMapHeader(2);
        out.packString(EntryWriter.TYPE);
        out.packString(VERSIONED);
        out.packString(EntryWriter.VERSION);
        out.packInt(version);
    }

    /** Markers are recognized by their bytes, so whether one has the {@link #KEY} is part of the format. */
    private static byte[] encode(String name, boolean hasKey) {
        var out = new Packer(Unpooled.buffer());
        out.packMapHeader(hasKey ? 2 : 1);
        out.packString(EntryWriter.TYPE);
        out.packString(name);
        if (hasKey) {
            out.packString(KEY);
            out.packNil();
        }
        return ByteBufUtil.getBytes(out.buffer());
    }
}
