package dev.casty.runtime.durable.layout;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.EntryStamp;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FormatGuard;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Converts journal entries from one layout to the other. What the actor has written is the same in both.
 *
 * <pre>
 *            standalone                cluster
 * change     payload                   [wake time] 0 payload
 * creation   {"@recipe": spec}         1 spec
 * snapshot   payload {"@recipe": spec} [wake time] 2 spec payload
 * </pre>
 *
 * A payload begins with its own wake time, which a cluster repeats where the journal can see it.
 */
public final class EntryConverter {
    /** The most bytes by which a change grows. */
    static final int MAX_CHANGE_OVERHEAD = WakeTime.BYTES + 1;

    private static final int CHANGE = 0;
    private static final int CREATION = 1;
    private static final int SNAPSHOT = 2;
    private static final byte[] EMPTY_MAP = {(byte) 0x80};

    private EntryConverter() {}

    /** Converts the entries of a state. */
    static List<Entry> convertAll(List<Entry> entries, Layout to) {
        var converted = new ArrayList<Entry>(entries.size());
        for (var each : entries) {
            // The first entry of a standalone state is complete even if it is a change, and any entry may have its
            // spec.
            converted.add(
                    to == Layout.CLUSTER && converted.isEmpty()
                            ? clusterSnapshot(each.payload(), specOf(entries))
                            : convert(each, to));
        }
        return converted;
    }

    /** Converts an entry that is being appended. */
    public static Entry convert(Entry entry, Layout to) {
        if (entry.kind() == Entry.Kind.DELETION) {
            return entry;
        } else if (to == Layout.STANDALONE) {
            return new Entry(entry.kind(), toStandalone(entry.payload()));
        } else if (entry.kind() == Entry.Kind.SNAPSHOT) {
            return clusterSnapshot(entry.payload(), specOf(List.of(entry)));
        }
        var change = Unpooled.buffer(entry.payload().length + 1).writeByte(CHANGE);
        return new Entry(
                entry.kind(), withWakeTime(change.writeBytes(entry.payload()).array(), entry.payload()));
    }

    private static Entry clusterSnapshot(byte[] payload, ClusterSpec spec) {
        boolean isCreation = spec.isComplete() && Arrays.equals(payload, recipe(spec));
        var out = Unpooled.buffer().writeByte(isCreation ? CREATION : SNAPSHOT);
        spec.write(out);
        var framed = ByteBufUtil.getBytes(isCreation ? out : out.writeBytes(payload));
        return new Entry(Entry.Kind.SNAPSHOT, withWakeTime(framed, payload));
    }

    private static byte[] withWakeTime(byte[] framed, byte[] payload) {
        long wakeMillis = WakeTime.of(payload);
        return wakeMillis == WakeTime.NEVER ? framed : WakeTime.put(wakeMillis, framed);
    }

    private static byte[] toStandalone(byte[] framed) {
        var in = Unpooled.wrappedBuffer(framed).skipBytes(WakeTime.isIn(framed) ? WakeTime.BYTES : 0);
        int kind = in.readByte();
        if (kind == CHANGE) {
            return ByteBufUtil.getBytes(in);
        }
        var spec = ClusterSpec.read(in);
        if (kind == CREATION) {
            return spec.isComplete() ? recipe(spec) : EMPTY_MAP.clone();
        }
        var payload = ByteBufUtil.getBytes(in);
        if (!spec.isComplete()) {
            return payload;
        }
        // The stamp is only recognized at the end of a payload.
        int end = payload.length - EntryStamp.lengthIn(payload);
        return ByteBufUtil.getBytes(Unpooled.buffer()
                .writeBytes(payload, 0, end)
                .writeBytes(recipe(spec))
                .writeBytes(payload, end, payload.length - end));
    }

    /** Returns a standalone payload that records nothing but a complete spec. */
    public static byte[] recipe(ClusterSpec spec) {
        var out = new Packer(Unpooled.buffer());
        out.packMapHeader(1);
        out.packString(EntryWriter.ACTIVATION_RECORD);
        out.packArrayHeader(1);
        out.packBinary(spec.toStoredSpec());
        return ByteBufUtil.getBytes(out.buffer());
    }

    /**
     * Returns the last spec in standalone entries, which for a child is that of its top-level ancestor. If they have
     * none, the result has only the actor's class, or not even that.
     */
    public static ClusterSpec specOf(List<Entry> entries) {
        var type = "";
        byte[] storedSpec = null;
        for (var each : entries) {
            for (var in = new Unpacker(Unpooled.wrappedBuffer(each.payload())); in.hasRemaining(); ) {
                for (int left = in.unpackMapHeader(); left > 0; left--) {
                    switch (in.unpackKey()) {
                        case EntryWriter.TYPE -> {
                            var written = in.unpackString();
                            type = FormatGuard.isMarker(written) ? type : written;
                        }
                        case EntryWriter.ACTIVATION_RECORD -> {
                            for (int specs = in.unpackArrayHeader(); specs > 0; specs--) {
                                storedSpec = in.unpackBinary();
                            }
                        }
                        default -> in.skip();
                    }
                }
            }
        }
        return storedSpec == null ? new ClusterSpec(type, new byte[0]) : ClusterSpec.of(storedSpec);
    }
}
