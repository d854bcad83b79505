package dev.casty.runtime.durable.inspection;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FormatGuard;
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
    /** The outbox, the deduplication table, the stashed deliveries, the tombstone, requests, calls and events. */
    public static final Set<String> KEYS = Set.of(
            EntryWriter.OUTBOX,
            EntryWriter.MARKS,
            EntryWriter.STASH,
            EntryWriter.TOMBSTONE,
            EntryWriter.REQUESTS,
            EntryWriter.CALLS,
            EntryWriter.EVENTS);

    private ReservedFields() {}

    /** Whether an actor's entries are the tombstone of a deleted state. */
    public static boolean isTombstone(List<Entry> entries) {
        return !entries.isEmpty()
                && FormatGuard.isIn(entries.getFirst().payload())
                && StoredState.of(entries.subList(0, 1)).isTombstone();
    }

    /** Adds the wake time and the format markers that an exported snapshot needs for its parts and its version. */
    public static byte[] withPrefix(byte[] exported) {
        var state = new StoredState();
        state.add(exported);
        return state.parts().decodeAll().withPrefix(withVersionMarker(exported, state));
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

    private static byte[] withVersionMarker(byte[] snapshot, StoredState state) {
        if (state.base(EntryWriter.VERSION).length == 0) {
            return snapshot;
        }
        var out = Unpooled.buffer().writeBytes(snapshot);
        FormatGuard.writeVersion(new Packer(out), state.version());
        return ByteBufUtil.getBytes(out);
    }
}
