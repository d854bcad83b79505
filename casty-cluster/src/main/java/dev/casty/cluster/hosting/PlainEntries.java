package dev.casty.cluster.hosting;

import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.codec.Packer;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.durable.layout.ClusterSpec;
import dev.casty.runtime.durable.layout.EntryConverter;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and builds journal entries in the plain format of actors without a shard, in which the actor's type and spec
 * are stored among its fields.
 */
public final class PlainEntries {
    private static final String TYPE = "@type";

    private PlainEntries() {}

    /** Returns the actor's type, or null if no entry names it. */
    public static @Nullable String type(List<Entry> entries) {
        var type = StoredState.typeOf(entries);
        return type.isEmpty() ? null : type;
    }

    /**
     * Returns the spec of the actor or of its top-level ancestor. If none is stored, the result has only the type, and
     * the next spawn supplies the rest.
     */
    public static EncodedSpec encodedSpec(List<Entry> entries) {
        var spec = EntryConverter.specOf(entries);
        return new EncodedSpec(spec.type(), spec.bytes(), true);
    }

    /** Returns whether the spec contains more than the type. */
    public static boolean isComplete(@Nullable EncodedSpec encoded) {
        return encoded != null && encoded.bytes().length > 0;
    }

    /**
     * Converts sharded entries to plain ones. An actor that has not changed anything gets an entry with its type.
     */
    public static List<Entry> fromSharded(List<Entry> sharded, EncodedSpec encoded) {
        var entries = ShardedEntry.unwrap(sharded);
        return entries.size() == 1 && entries.getFirst().payload().length == 1 // an empty map
                ? List.of(new Entry(Entry.Kind.SNAPSHOT, onlyType(encoded.type())))
                : entries;
    }

    /** Appends an entry with the actor's spec, which a standalone system can only get from its journal. */
    public static List<Entry> withSpec(List<Entry> entries, EncodedSpec encoded) {
        var payload = EntryConverter.recipe(new ClusterSpec(encoded.type(), encoded.bytes()));
        long wakeMillis = WakeTime.of(entries.getLast().payload());
        var all = new ArrayList<>(entries);
        all.add(new Entry(
                Entry.Kind.CHANGE, wakeMillis == WakeTime.NEVER ? payload : WakeTime.put(wakeMillis, payload)));
        return all;
    }

    private static byte[] onlyType(String type) {
        var out = new Packer(Unpooled.buffer());
        out.packMapHeader(1);
        out.packString(TYPE);
        out.packString(type);
        return ByteBufUtil.getBytes(out.buffer());
    }
}
