package dev.casty.runtime.durable.parts;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Indexes the calls in a {@link RequestTable}, and holds their limits. Confined to the actor's thread. */
public final class CallReplies {
    /** The limit of the calls that wait for a deferred reply. Their entries have a nearly constant size. */
    public static final int MAX_PENDING = 100_000;

    /** Beyond this size of unreleased replies, a caller that has some of them must release those first. */
    private static final long SHARED_BYTES = 1 << 20;

    /** The limit of unreleased replies, which leaves room in a replicated tombstone. */
    private static final long MAX_BYTES = 2 << 20;

    /** The calls that were answered at once. */
    private final NavigableSet<CallId> immediate =
            new TreeSet<>(Comparator.comparingLong(CallId::sequence).thenComparingLong(CallId::number));

    /** The keys of the replies that may be lost without breaking a promise, oldest first. */
    private final SequencedSet<String> evictable = new LinkedHashSet<>();

    private final SequencedSet<String> unannounced = new LinkedHashSet<>();
    private long evictableBytes;
    private long pinnedBytes;
    private int pending;

    CallReplies() {}

    /** The position of a call in its caller's outbox. */
    public record CallId(long sequence, long number) {
        /** Parses the key of a call's entry. */
        public static CallId of(String key) {
            int dash = key.indexOf('-');
            return new CallId(
                    Long.parseUnsignedLong(key, RequestTable.CALL.length(), dash, 16),
                    Long.parseLong(key, dash + 1, key.length(), 10));
        }
    }

    void add(Request call) {
        count(call, 1);
        if (call.isImmediate()) {
            immediate.add(CallId.of(call.key()));
        }
        if (call.isUnannounced()) {
            unannounced.add(call.key());
        } else if (isEvictable(call)) {
            evictable.add(call.key());
        }
    }

    void remove(Request call) {
        count(call, -1);
        if (call.isImmediate()) {
            immediate.remove(CallId.of(call.key()));
        }
        unannounced.remove(call.key());
        evictable.remove(call.key());
    }

    /** Deferred replies that are kept for their callers don't count, because refusing new calls wouldn't limit them. */
    private void count(Request call, int sign) {
        long bytes = (long) sign * (KeyedPart.ENTRY_BYTES + call.reply().bytes());
        if (call.reply().isPending()) {
            pending += sign;
        } else if (isEvictable(call)) {
            evictableBytes += bytes;
        } else if (call.isImmediate()) {
            pinnedBytes += bytes;
        }
    }

    /** Such a reply has usually been sent, and if it is lost, the call's result is unknown. */
    private static boolean isEvictable(Request call) {
        return !call.reply().isPending() && !call.isUnannounced() && call.expiresMillis() != WakeTime.NEVER;
    }

    /** Whether the reply to another call can be stored. */
    public boolean hasCapacity(long sequence, boolean callerReleases) {
        return pinnedBytes < MAX_BYTES
                && (!callerReleases
                        || pinnedBytes + evictableBytes < SHARED_BYTES
                        || upTo(sequence, Long.MAX_VALUE).isEmpty());
    }

    /** Whether the reply to another call can be deferred. */
    public boolean canDefer() {
        return pending < MAX_PENDING;
    }

    /** Returns the key of the reply to evict, or null if the replies are within their limit. */
    @Nullable
    String nextToEvict() {
        return pinnedBytes + evictableBytes > MAX_BYTES && evictable.size() > 1 ? evictable.getFirst() : null;
    }

    NavigableSet<CallId> upTo(long sequence, long number) {
        return immediate.subSet(new CallId(sequence, 0), true, new CallId(sequence, number), true);
    }

    /** Returns the keys of the deferred replies that their callers have yet to fetch, oldest first. */
    public List<String> unannounced() {
        return List.copyOf(unannounced);
    }

    public boolean hasUnannounced() {
        return !unannounced.isEmpty();
    }
}
