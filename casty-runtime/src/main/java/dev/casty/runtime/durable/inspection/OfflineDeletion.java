package dev.casty.runtime.durable.inspection;

import dev.casty.codec.Surroundings;
import dev.casty.journal.Entry;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FormatGuard;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.parts.StoredReply;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Deletes a stored state without the actor's class, with the same result as {@code ctx.deleteState()}. */
public final class OfflineDeletion {
    /** The default of {@code @RequestRetention}, since the actor's own value isn't stored. */
    private static final Duration RETENTION = Duration.ofDays(1);

    private final String path;
    private final String type;
    private final StateParts parts;

    /**
     * Reads an actor's state.
     *
     * @throws dev.casty.codec.CodecException if it is malformed
     */
    public OfflineDeletion(String path, List<Entry> entries) {
        var state = StoredState.of(entries);
        this.path = path;
        type = state.type();
        parts = state.parts().decodeAll();
    }

    public boolean isTombstone() {
        return parts.isDeleted();
    }

    /** Whether the actor has reminders, deliveries or calls, for which its ancestors are reactivated. */
    public boolean hasPendingWork() {
        return parts.hasPendingWork();
    }

    /** Returns the number of stashed messages, which a deletion discards. */
    public int stashed() {
        return parts.stash().items().size();
    }

    /**
     * Returns the entry that deletes the state: a tombstone, or a plain deletion if there is nothing to keep. Call it once.
     *
     * @param descendantHasWork whether a descendant {@linkplain #hasPendingWork has pending work}
     */
    public Entry delete(long nowMillis, boolean descendantHasWork) {
        boolean isChild = path.indexOf('/') != path.lastIndexOf('/');
        endRequests(nowMillis);
        if (parts.hasEvents()) {
            parts.events().end(nowMillis, () -> nowMillis);
        }
        parts.stash().items().forEach(parts::removeStashed);
        parts.accept();
        parts.delete(
                descendantHasWork && !isChild,
                isChild ? parts.activationRecord().bytes() : null);
        parts.limitReplies(RequestTable.MIN_TOMBSTONE_REPLY_BYTES); // a cluster's limit for entries is not stored
        return parts.isExpiredTombstone()
                ? new Entry(Entry.Kind.DELETION, new byte[0])
                : new Entry(Entry.Kind.SNAPSHOT, tombstone());
    }

    private void endRequests(long nowMillis) {
        for (var each : parts.requests().all()) {
            long expiryMillis = each.expiryAfterDeletion(nowMillis + RETENTION.toMillis());
            var reply =
                    each.reply().isPending() ? StoredReply.none(path + " was deleted before it replied") : each.reply();
            parts.requests().put(each.answered(reply, expiryMillis), Integer.MAX_VALUE);
        }
    }

    private byte[] tombstone() {
        var encoder = new StateEncoder(Surroundings.NONE);
        var kept = Objects.requireNonNull(parts.snapshot(encoder), "tombstone");
        var snapshot = encoder.encode(out -> {
            out.packMapHeader(1 + kept.count());
            out.packString(EntryWriter.TYPE);
            out.packString(type);
            kept.write(out);
        });
        return FormatGuard.withPrefix(snapshot, kept.wakeMillis(), kept.values());
    }
}
