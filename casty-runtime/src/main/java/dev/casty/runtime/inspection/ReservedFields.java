package dev.casty.runtime.inspection;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.FormatGuard;
import dev.casty.runtime.durable.parts.StateParts;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Helpers for the reserved keys under which a stored state keeps its outbox, its tombstone and similar parts.
 * Their values are arrays, to which each entry appends its new elements.
 */
public final class ReservedFields {
    /** The key of the tombstone. */
    public static final String TOMBSTONE = "@tombstone";

    /** The key of the stashed deliveries and replies. */
    public static final String INBOX = "@inbox";

    /** The outbox, the deduplication table, the stashed deliveries, the tombstone, requests, calls and events. */
    public static final Set<String> KEYS =
            Set.of("@deliveries", "@arrivals", INBOX, TOMBSTONE, "@requests", "@calls", StoredEvents.KEY);

    private static final String VERSION = "@version";

    private ReservedFields() {}

    /** Whether a stored class name is a format marker rather than the name of an actor class. */
    public static boolean isFormatMarker(String type) {
        return FormatGuard.isMarker(type);
    }

    /** Whether an actor's entries are the tombstone of a deleted state. */
    public static boolean isTombstone(List<Entry> entries) {
        return !entries.isEmpty()
                && FormatGuard.isIn(entries.getFirst().payload())
                && StateParts.read(entries.subList(0, 1)).isDeleted();
    }

    /** Adds the wake time and the format markers that an exported snapshot needs for its parts and its version. */
    public static byte[] withPrefix(byte[] exported) {
        var snapshot = withVersionMarker(exported);
        return StateParts.read(List.of(new Entry(Entry.Kind.SNAPSHOT, snapshot)))
                .withPrefix(snapshot);
    }

    /** Returns an entry without its wake time and the format marker that follows it. */
    public static byte[] withoutPrefix(byte[] payload) {
        var in = new Unpacker(Unpooled.wrappedBuffer(payload));
        if (WakeTime.isIn(payload)) {
            in.skip();
            if (FormatGuard.isIn(payload)) {
                in.skip();
            }
        }
        return Arrays.copyOfRange(payload, in.offset(), payload.length);
    }

    private static byte[] withVersionMarker(byte[] snapshot) {
        var state = new StoredState();
        state.add(snapshot);
        var version = state.fields().get(VERSION);
        if (version == null) {
            return snapshot;
        }
        var out = Unpooled.buffer().writeBytes(snapshot);
        FormatGuard.writeVersion(new Packer(out), new Unpacker(Unpooled.wrappedBuffer(version)).unpackInt());
        return ByteBufUtil.getBytes(out);
    }

    /** Concatenates two serialized arrays. */
    static byte[] concat(byte[] before, byte[] more) {
        var first = new Unpacker(Unpooled.wrappedBuffer(before));
        var second = new Unpacker(Unpooled.wrappedBuffer(more));
        var out = Unpooled.buffer();
        new Packer(out).packArrayHeader(first.unpackArrayHeader() + second.unpackArrayHeader());
        out.writeBytes(before, first.offset(), before.length - first.offset());
        out.writeBytes(more, second.offset(), more.length - second.offset());
        return ByteBufUtil.getBytes(out);
    }
}
