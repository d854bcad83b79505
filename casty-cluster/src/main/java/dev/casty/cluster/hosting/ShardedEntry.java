package dev.casty.cluster.hosting;

import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.inspection.ReservedFields;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The format of a sharded actor's journal entries. Each snapshot includes the actor's spec, so that any node that has
 * the state can create the actor. The first byte of an entry is its kind.
 */
public final class ShardedEntry {
    public static final int CHANGE_HEADER_BYTES = 1;

    private static final int CHANGE = 0;
    /** The actor was created and has no state yet. */
    private static final int CREATION = 1;

    private static final int STATE = 2;

    /** The payload of an actor that has changed nothing (an empty map), so that there is a state to delete. */
    private static final byte[] UNCHANGED = {(byte) 0x80};

    private ShardedEntry() {}

    /** Returns the first entry of a new actor. */
    static Entry creation(EncodedSpec encoded) {
        var out = Unpooled.buffer();
        encoded.write(out.writeByte(CREATION));
        return new Entry(Entry.Kind.SNAPSHOT, ByteBufUtil.getBytes(out));
    }

    /** Returns a single entry with the same state and a new spec. */
    static Entry withNewSpec(List<Entry> stored, EncodedSpec encoded) {
        if (stored.size() == 1 && stored.getFirst().payload()[0] == CREATION) {
            return creation(encoded);
        }
        // A snapshot's payload may be followed by changes.
        var payload = WakeTime.join(unwrap(stored).stream().map(Entry::payload).toList());
        return wrap(Entry.Kind.SNAPSHOT, payload, encoded);
    }

    /** Adds the sharded framing to an entry that the actor wrote. */
    public static Entry wrap(Entry.Kind kind, byte[] payload, EncodedSpec encoded) {
        return switch (kind) {
            case CHANGE -> new Entry(kind, wrapChange(payload));
            case SNAPSHOT -> {
                var out = Unpooled.buffer(encoded.bytes().length + Byte.MAX_VALUE);
                encoded.write(out.writeByte(STATE));
                yield new Entry(
                        kind,
                        ByteBuffer.allocate(out.readableBytes() + payload.length)
                                .put(out.nioBuffer())
                                .put(payload)
                                .array());
            }
            case DELETION -> new Entry(kind, payload);
        };
    }

    /** Like {@link #wrap} for a change, which grows by {@link #CHANGE_HEADER_BYTES}. */
    public static byte[] wrapChange(byte[] payload) {
        var framed = new byte[CHANGE_HEADER_BYTES + payload.length];
        framed[0] = CHANGE;
        System.arraycopy(payload, 0, framed, CHANGE_HEADER_BYTES, payload.length);
        return framed;
    }

    /** Returns how much of an entry's size limit is left for the payload, given that a snapshot includes the spec. */
    public static int maxPayloadBytes(int maxEntryBytes, @Nullable EncodedSpec spec) {
        return Math.max(0, maxEntryBytes - EncodedSpec.MAX_TYPE_BYTES - (spec == null ? 0 : spec.bytes().length));
    }

    /** Returns whether a state begins with a change: it is a child's, or the entry with its spec was lost. */
    public static boolean lacksSpec(List<Entry> stored) {
        return !stored.isEmpty() && stored.getFirst().payload()[0] == CHANGE;
    }

    /** Returns the stored spec, or null if there are no entries. */
    public static @Nullable EncodedSpec encodedSpec(List<Entry> stored) {
        if (stored.isEmpty()) {
            return null;
        }
        if (lacksSpec(stored)) {
            throw new MalformedException(
                    "the state doesn't record how to create its actor; spawn the actor to repair it");
        }
        return EncodedSpec.read(
                Unpooled.wrappedBuffer(stored.getFirst().payload()).skipBytes(1));
    }

    /** Returns the wake-up time recorded in an actor's last entry. */
    public static long wakeMillis(Entry last) {
        if (last.kind() == Entry.Kind.DELETION) {
            return WakeTime.NEVER;
        }
        var payload = last.payload();
        if (payload[0] == CHANGE) {
            return WakeTime.of(ByteBuffer.wrap(payload).slice(1, payload.length - 1));
        }
        var in = Unpooled.wrappedBuffer(payload).skipBytes(1);
        EncodedSpec.read(in);
        return WakeTime.of(in.nioBuffer());
    }

    /** Returns the entries as the actor wrote them. */
    public static List<Entry> unwrap(List<Entry> stored) {
        var entries = new ArrayList<Entry>();
        for (var each : stored) {
            var in = Unpooled.wrappedBuffer(each.payload());
            int kind = in.readByte();
            if (kind == STATE) {
                EncodedSpec.read(in);
            }
            entries.add(new Entry(each.kind(), kind == CREATION ? UNCHANGED : ByteBufUtil.getBytes(in)));
        }
        return entries;
    }

    /** Returns whether an actor of this class has changed something since it was created, and is not deleted. */
    public static boolean isStateOf(String type, List<Entry> stored) {
        if (stored.isEmpty() || (stored.size() == 1 && stored.getFirst().payload()[0] == CREATION)) {
            return false;
        }
        var first = unwrap(stored.subList(0, 1));
        var spec = lacksSpec(stored) ? null : encodedSpec(stored);
        return (spec == null || spec.type().equals(type)) && !ReservedFields.isTombstone(first);
    }
}
