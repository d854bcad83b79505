package dev.casty.cluster.hosting;

import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.SpecConverter;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.inspection.StoredReminders;
import dev.casty.runtime.inspection.StoredState;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads and builds journal entries in the plain format of actors without replicas, in which the actor's type and spec
 * are stored among its fields.
 */
public final class PlainEntries {
    private static final String TYPE = "@type";

    private PlainEntries() {}

    /** Returns the actor's type, or null if no entry names it. */
    public static @Nullable String type(List<Entry> entries) {
        var state = new StoredState();
        for (var each = entries.iterator(); each.hasNext() && state.type().isEmpty(); ) {
            state.add(each.next().payload());
        }
        return state.type().isEmpty() ? null : state.type();
    }

    /**
     * Returns the spec of the actor or of its top-level ancestor. If none is stored, the result has only the type, and
     * the next spawn supplies the rest.
     */
    public static EncodedSpec encodedSpec(List<Entry> entries) {
        var reminders = new StoredReminders();
        entries.forEach(each -> reminders.add(each.payload()));
        var activationRecord = reminders.spec();
        if (activationRecord.length == 0) {
            return new EncodedSpec(Objects.requireNonNullElse(type(entries), ""), new byte[0], true);
        }
        var in = new Unpacker(Unpooled.wrappedBuffer(activationRecord));
        in.unpackArrayHeader();
        return SpecConverter.toCluster(in.unpackBinary());
    }

    /** Returns whether the spec contains more than the type. */
    public static boolean isComplete(@Nullable EncodedSpec encoded) {
        return encoded != null && encoded.bytes().length > 0;
    }

    /**
     * Converts replicated entries to plain ones. An actor that has not changed anything gets an entry with its type.
     */
    public static List<Entry> fromReplicated(List<Entry> replicated, EncodedSpec encoded) {
        var entries = ReplicatedEntry.unwrap(replicated);
        return entries.size() == 1 && entries.getFirst().payload().length == 1 // an empty map
                ? List.of(new Entry(Entry.Kind.SNAPSHOT, singletonMap(TYPE, out -> out.packString(encoded.type()))))
                : entries;
    }

    /** Appends an entry with the actor's spec, which a standalone system can only get from its journal. */
    public static List<Entry> withSpec(List<Entry> entries, EncodedSpec encoded) {
        var activationRecord = SpecConverter.toStandalone(encoded);
        var payload = singletonMap(StoredState.SPEC, out -> {
            out.packArrayHeader(1);
            out.packBinary(activationRecord);
        });
        long wakeMillis = WakeTime.of(entries.getLast().payload());
        var all = new ArrayList<>(entries);
        all.add(new Entry(
                Entry.Kind.CHANGE, wakeMillis == WakeTime.NEVER ? payload : WakeTime.put(wakeMillis, payload)));
        return all;
    }

    private interface Value {
        void write(Packer out);
    }

    private static byte[] singletonMap(String key, Value value) {
        var out = new Packer(Unpooled.buffer());
        out.packMapHeader(1);
        out.packString(key);
        value.write(out);
        return ByteBufUtil.getBytes(out.buffer());
    }
}
