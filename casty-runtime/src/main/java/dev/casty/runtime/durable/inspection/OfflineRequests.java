package dev.casty.runtime.durable.inspection;

import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FormatGuard;
import dev.casty.runtime.durable.format.PartChanges;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.layout.EntryConverter;
import dev.casty.runtime.durable.layout.Layout;
import dev.casty.runtime.durable.parts.RequestRows;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.storage.request.RequestRow;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Moves the rows of a table of requests into an actor's state without its class, for storage that has no such table. */
public final class OfflineRequests {
    /** The default count of {@code @RequestRetention}, beyond which a state evicts its ids. */
    public static final int MAX_IDS = 10_000;

    private OfflineRequests() {}

    /**
     * Returns whether a state refuses {@code once} requests unless its journal has a table for them. It is false for a
     * state that can't be read, which a tool passes on as it is.
     */
    public static boolean needsTable(Supplier<StoredState> state) {
        try {
            return state.get().parts().decode(EntryWriter.REQUESTS).requests().hasRows();
        } catch (CodecException _) {
            return false;
        }
    }

    /** Returns the time by which the ids that an export has left out expire, or 0 if it has all of them. */
    public static long omittedUpToMillis(StoredState exported) {
        var table = exported.parts().decode(EntryWriter.REQUESTS).requests();
        if (!table.hasRows()) {
            return 0;
        }
        // The export has the newest rows. Ids that were in the state before may be older than all of them.
        return table.all().stream()
                .filter(each ->
                        each.prefix().equals(RequestTable.ID) && !each.reply().isPending())
                .map(RequestTable.Request::expiresMillis)
                .sorted(Comparator.reverseOrder())
                .limit(MAX_IDS)
                .min(Comparator.naturalOrder())
                .orElse(WakeTime.NEVER);
    }

    /**
     * Returns a change that adds requests to a state.
     *
     * @param rows oldest first; at least one unless {@code replacesTable} is true
     * @param replacesTable whether the state must no longer {@linkplain #needsTable need the table}
     * @param wakeMillis the wake time in the state's last entry, which every entry must repeat
     */
    public static Entry change(List<RequestRow> rows, boolean replacesTable, long wakeMillis) {
        var parts = partsWith(rows);
        if (replacesTable) {
            parts.requests().forgetRows();
        }
        return new Entry(Entry.Kind.CHANGE, encode(parts::changes, wakeMillis));
    }

    /**
     * Returns a tombstone for an actor that has requests and no state. It has no wake time, because nothing records how
     * to create the actor, so it stays until the actor is next used.
     *
     * @param rows at least one, oldest first
     * @param isShared whether to frame it as a cluster does in a shared journal
     */
    public static Entry tombstone(List<RequestRow> rows, boolean isShared) {
        var parts = partsWith(rows);
        parts.accept();
        parts.delete(false, null);
        var entry = new Entry(Entry.Kind.SNAPSHOT, encode(parts::snapshot, WakeTime.NEVER));
        return isShared ? EntryConverter.convert(entry, Layout.CLUSTER) : entry;
    }

    private static StateParts partsWith(List<RequestRow> rows) {
        var parts = new StateParts();
        rows.forEach(each -> parts.requests().put(RequestRows.toRequest(each), Integer.MAX_VALUE));
        return parts;
    }

    static byte[] encode(Function<StateEncoder, @Nullable PartChanges> parts, long wakeMillis) {
        var encoder = new StateEncoder(Surroundings.NONE);
        var values = Objects.requireNonNull(parts.apply(encoder), "requests");
        var payload = encoder.encode(out -> {
            out.packMapHeader(values.count());
            values.write(out);
        });
        return FormatGuard.withPrefix(payload, wakeMillis, values.values());
    }
}
