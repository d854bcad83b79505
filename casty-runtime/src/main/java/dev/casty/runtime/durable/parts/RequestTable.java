package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@code once} requests and the calls that a durable actor has handled, with their replies. An entry is
 * written with the handler's change, and outlives the deletion of the state. Confined to the actor's thread.
 */
public final class RequestTable extends KeyedPart<RequestTable.Request> {
    // The prefixes of the keys.
    public static final String ID = "id:";
    public static final String SOURCE = "source:";
    public static final String CALL = "call:";
    /** See {@link SkippedNumbers}. */
    public static final String SKIPPED = "skipped:";

    /** The entry that stands for the ids in the table of requests. It keeps a tombstone until the last one expires, and shows that the table must be consulted. */
    private static final String ROWS = SKIPPED + "ids";

    /** The entry with the initial values that an actor without a state has revealed. */
    static final String INITIAL_VALUES = SKIPPED + "initial";

    private static final Fingerprint NO_MESSAGE = Fingerprint.ofType("");

    public static final int MAX_SOURCES = 10_000;

    /** The number of a call that was answered at once, so that the confirmation of its delivery carries the reply. */
    public static final long IMMEDIATE = 1;

    private static final int OWN_PARTS = 3;

    /** The size of the replies to {@code once} requests that a tombstone keeps even where entries must be small. */
    public static final long MIN_TOMBSTONE_REPLY_BYTES = 1 << 20;

    private static final StoredReply DISCARDED = StoredReply.none("");
    static final StoredReply ERASED = StoredReply.none(RequestStatus.ERASED);

    private final TreeSet<Request> byExpiry = new TreeSet<>(RequestTable::compareExpiry);

    private final Map<String, Group> groups = Map.of(ID, new Group(), SOURCE, new Group(), SKIPPED, new Group());

    private final CallReplies calls = new CallReplies();

    /** The {@code once} requests with a reply that takes space, oldest first. */
    private final SequencedSet<String> withReply = new LinkedHashSet<>();

    private long replyBytes;

    /** The earliest expiry time of a reply that has been removed here, but is still in an entry since the last snapshot. */
    private long staleSinceMillis = WakeTime.NEVER;

    /** How long an expired reply may stay in the journal, or {@link WakeTime#NEVER} if nothing wakes the actor for that. */
    private long graceMillis = WakeTime.NEVER;

    /** The requests with one prefix, which share a limit. */
    private static final class Group {
        /** Oldest first. */
        final SequencedSet<String> answered = new LinkedHashSet<>();

        int size;
    }

    /**
     * A handled request.
     *
     * @param number its position in its source, {@link #IMMEDIATE}, or 0
     * @param stamp identifies it to its {@code ReplyTo} while the reply is pending, and is 0 afterwards
     * @param expiresMillis when it is forgotten, or {@link WakeTime#NEVER}
     * @param caller for a call whose reply was deferred, the name in its {@link RequestTag}; otherwise empty
     */
    public record Request(
            String key,
            long number,
            long stamp,
            long expiresMillis,
            Fingerprint message,
            StoredReply reply,
            String caller) {
        public Request(
                String key, long number, long stamp, long expiresMillis, Fingerprint message, StoredReply reply) {
            this(key, number, stamp, expiresMillis, message, reply, "");
        }

        /** Creates an entry that holds the runtime's own data instead of a request. */
        static Request internal(String key, long expiresMillis, StoredReply content) {
            return new Request(key, 0, 0, expiresMillis, NO_MESSAGE, content);
        }

        /** Creates the entry of an answered once request. */
        public static Request ofId(String id, long expiresMillis, Fingerprint message, StoredReply reply) {
            return new Request(ID + id, 0, 0, expiresMillis, message, reply);
        }

        public Request answered(StoredReply answer, long newExpiryMillis) {
            return new Request(key, number, 0, newExpiryMillis, message, answer, caller);
        }

        public Request withCaller(String name) {
            return new Request(key, number, stamp, expiresMillis, message, reply, name);
        }

        private Request erased() {
            var type = Fingerprint.ofType(message.type());
            return new Request(key, number, stamp, expiresMillis, type, reply.bytes() > 0 ? ERASED : reply);
        }

        /** Returns {@link #ID}, {@link #SOURCE}, {@link #SKIPPED} or {@link #CALL}. */
        public String prefix() {
            return isCall() ? CALL : key.startsWith(ID) ? ID : key.startsWith(SOURCE) ? SOURCE : SKIPPED;
        }

        public boolean isCall() {
            return key.startsWith(CALL);
        }

        /** Whether the handler has made a {@code once} request that wasn't refused. For a request with an id, only a refusal shows that. */
        public boolean hasAsked() {
            return isCall() ? message.content() != 0 : reply.isRefusalAfterRequest();
        }

        /** Returns this request with {@link #hasAsked}, in a place that earlier releases keep but ignore. */
        public Request afterRequest() {
            if (isCall()) {
                return new Request(
                        key, number, stamp, expiresMillis, new Fingerprint(message.type(), 0, 1), reply, caller);
            }
            return reply.state() == StoredReply.State.REFUSED ? answered(reply.afterRequest(), expiresMillis) : this;
        }

        /** Whether this is a deferred reply that its caller must be told to fetch. */
        public boolean isUnannounced() {
            return !reply.isPending() && RequestTag.isAddress(caller);
        }

        /** Whether the reply was discarded to stay within the size limit. The request is still known. */
        public boolean isDiscarded() {
            return reply.state() == StoredReply.State.NO_REPLY && reply.reason().isEmpty();
        }

        boolean isImmediate() {
            return number == IMMEDIATE;
        }

        /**
         * Returns when the request expires if the state is deleted. A call stays until its caller releases it, except
         * that a polling caller releases a deferred reply only once, and not at all after its deadline.
         */
        public long expiryAfterDeletion(long retentionEndMillis) {
            if (isCall() && !isImmediate() && caller.equals(RequestTag.POLLING_CALLER)) {
                return Math.min(expiresMillis, retentionEndMillis);
            }
            return expiresMillis == WakeTime.NEVER && !isCall() ? retentionEndMillis : expiresMillis;
        }
    }

    RequestTable() {
        super(OWN_PARTS + Fingerprint.SIZE + StoredReply.SIZE);
    }

    private static int compareExpiry(Request first, Request second) {
        int order = Long.compare(first.expiresMillis(), second.expiresMillis());
        return order != 0 ? order : first.key().compareTo(second.key());
    }

    private Group group(String prefix) {
        return Objects.requireNonNull(groups.get(prefix), prefix);
    }

    /** Returns the request that a handle is for, or null if it is not pending here. */
    public @Nullable Request pending(StoredReplyTo replyTo) {
        var request = get(replyTo.key());
        return request != null && request.stamp() == replyTo.stamp() ? request : null;
    }

    /** Returns the keys of the runtime's own entries that begin with a prefix, without visiting any request. */
    List<String> internalKeys(String prefix) {
        return group(SKIPPED).answered.stream()
                .filter(each -> each.startsWith(prefix))
                .toList();
    }

    /** Whether another request can be added. Neither a pending request nor the mark of a source is ever evicted. */
    public boolean hasCapacity(String prefix, int limit) {
        var group = group(prefix);
        return group.size - (prefix.equals(SOURCE) ? 0 : group.answered.size()) < limit;
    }

    /** Adds or replaces a request, and evicts the oldest answered ones beyond the limit. Calls have their own limit. */
    public void put(Request request, int limit) {
        edit(request.key(), request);
        if (request.isCall()) {
            // A handler may give many deferred replies at once, which must not evict each other before they are sent.
            boolean isNew = request.isImmediate() || request.reply().isPending();
            for (var key = calls.nextToEvict(); key != null && isNew; key = calls.nextToEvict()) {
                edit(key, null);
            }
            return;
        }
        var group = group(request.prefix());
        while (group.size > limit
                && !request.prefix().equals(SOURCE)
                && !group.answered.isEmpty()
                && !group.answered.getFirst().equals(request.key())) {
            edit(group.answered.getFirst(), null);
        }
    }

    /** Records that an answered request is stored as a row, and removes it from here if it was pending. */
    public void moveToRow(Request request) {
        if (get(request.key()) != null) {
            edit(request.key(), null);
        }
        var earlier = get(ROWS);
        long expiryMillis = Math.max(request.expiresMillis(), earlier == null ? 0 : earlier.expiresMillis());
        edit(ROWS, Request.internal(ROWS, expiryMillis, StoredReply.ACKNOWLEDGED));
    }

    /** Whether some of the actor's unexpired ids may be stored as rows. */
    public boolean hasRows() {
        return get(ROWS) != null;
    }

    /** Records that all rows have been added to this table, as part of the current change. */
    public void forgetRows() {
        edit(ROWS, null);
    }

    /** Sets the {@link #INITIAL_VALUES}, as part of the current change. */
    public void setInitialValues(byte[] values, long expiryMillis) {
        edit(INITIAL_VALUES, Request.internal(INITIAL_VALUES, expiryMillis, StoredReply.ofBytes(values)));
    }

    /** Returns the size of the replies to {@code once} requests. */
    public long replyBytes() {
        return replyBytes;
    }

    /**
     * Discards the oldest replies to {@code once} requests beyond a size. The requests stay, so none is handled again.
     */
    public void limitReplies(long maxBytes) {
        while (replyBytes > maxBytes) {
            var oldest = Objects.requireNonNull(get(withReply.getFirst()), "request");
            edit(oldest.key(), oldest.answered(DISCARDED, oldest.expiresMillis()));
        }
    }

    /** Removes the replies to {@code once} requests, and the hashes of their messages. A snapshot must follow. */
    public void eraseReplies() {
        for (var each : all()) {
            if (each.key().startsWith(SkippedNumbers.CAUSES) || each.key().equals(INITIAL_VALUES)) {
                note(each.key(), null);
            } else if (each.prefix().equals(ID) || each.prefix().equals(SOURCE)) {
                note(each.key(), each.erased());
            }
        }
    }

    // ---- calls

    public CallReplies calls() {
        return calls;
    }

    /** Removes the reply to a call between two handlers, unless it is pending. */
    public void release(String key) {
        var call = get(key);
        if (call != null && !call.reply().isPending()) {
            note(key, null);
        }
    }

    /** Releases the replies that were given at once to the calls of a sequence, up to a number. */
    public void releaseUpTo(long sequence, long number) {
        for (var each : List.copyOf(calls.upTo(sequence, number))) {
            release(CALL + DeliveryPosition.id(sequence, each.number()));
        }
    }

    /** Changes how the caller of a call is notified, between two handlers. */
    public void setCaller(Request call, String caller) {
        note(call.key(), call.withCaller(caller));
    }

    // ---- expiry

    /** Returns the expiry time of the next id to be evicted, or {@link Long#MIN_VALUE} if there is none or no need. */
    public long oldestIdExpiryIfFull(int limit) {
        var ids = group(ID);
        var oldest = ids.size < limit || ids.answered.isEmpty() ? null : get(ids.answered.getFirst());
        return oldest == null ? Long.MIN_VALUE : oldest.expiresMillis();
    }

    /** Returns when the next request expires, or {@link WakeTime#NEVER}. */
    public long nextExpiryMillis() {
        return byExpiry.isEmpty() ? WakeTime.NEVER : byExpiry.getFirst().expiresMillis();
    }

    /** Sets how long an expired reply may stay in the journal before the actor is woken to remove it. */
    public void removeWithin(long millis) {
        graceMillis = millis;
    }

    /** Returns when a snapshot is due, because an expired reply has been in the journal for long enough. */
    private long snapshotDueMillis() {
        long since = Math.min(staleSinceMillis, replyBytes > 0 ? nextExpiryMillis() : WakeTime.NEVER);
        return since == WakeTime.NEVER || graceMillis == WakeTime.NEVER ? WakeTime.NEVER : since + graceMillis;
    }

    /** Returns when the removed replies in entries since the last snapshot have outlived a grace, or {@link WakeTime#NEVER}. */
    public long staleUntilMillis(long grace) {
        return staleSinceMillis == WakeTime.NEVER ? WakeTime.NEVER : staleSinceMillis + grace;
    }

    @Override
    void snapshotTaken() {
        staleSinceMillis = WakeTime.NEVER;
    }

    /** Returns when the table will be empty; zero if it is. */
    long emptyAtMillis() {
        return byExpiry.isEmpty() ? 0 : byExpiry.getLast().expiresMillis();
    }

    /** Removes the expired requests, and returns whether there were any. */
    public boolean removeExpired(long nowMillis) {
        boolean hasExpired = nextExpiryMillis() <= nowMillis;
        while (nextExpiryMillis() <= nowMillis) {
            edit(byExpiry.getFirst().key(), null);
        }
        return hasExpired;
    }

    /** Adds the requests in which another version of the state is ahead. */
    void merge(RequestTable theirs) {
        for (var other : theirs.all()) {
            var ours = get(other.key());
            if (ours == null
                    || other.number() > ours.number()
                    || (other.number() == ours.number()
                            && ours.reply().isPending()
                            && !other.reply().isPending())) {
                edit(other.key(), other);
            }
        }
    }

    /** A request whose reply is discarded must not outlive newer ones. */
    @Override
    boolean keepsPosition(Request previous, Request current) {
        return previous.isDiscarded() != current.isDiscarded()
                && previous.number() == current.number()
                && !previous.reply().isPending()
                && !current.reply().isPending();
    }

    @Override
    void replaced(@Nullable Request previous, @Nullable Request current) {
        boolean moves = previous == null || current == null || !keepsPosition(previous, current);
        if (previous != null) {
            byExpiry.remove(previous);
            removeFromIndexes(previous, moves);
        }
        if (current != null) {
            byExpiry.add(current);
            addToIndexes(current);
        }
    }

    private void removeFromIndexes(Request request, boolean moves) {
        if (request.isCall()) {
            calls.remove(request);
            return;
        }
        var group = group(request.prefix());
        group.size--;
        if (moves) {
            group.answered.remove(request.key());
        }
        if (withReply.remove(request.key())) {
            replyBytes -= request.reply().bytes();
            staleSinceMillis = Math.min(staleSinceMillis, request.expiresMillis());
        }
    }

    private void addToIndexes(Request request) {
        if (request.isCall()) {
            calls.add(request);
            return;
        }
        var group = group(request.prefix());
        group.size++;
        if (!request.reply().isPending()) {
            group.answered.add(request.key());
        }
        if (request.reply().bytes() > 0 && !request.prefix().equals(SKIPPED)) {
            withReply.add(request.key());
            replyBytes += request.reply().bytes();
        }
    }

    /** Otherwise a newer id would be evicted in its place, and could be handled again. */
    @Override
    void restored(Request request) {
        if (!request.reply().isPending() && !request.isCall()) {
            group(request.prefix()).answered.addFirst(request.key());
        }
    }

    @Override
    public boolean needsNewestMarker() {
        return calls.hasCallsWithoutDeadline();
    }

    /** The caller is stored as the class of a call's reply, which older versions keep but never read. */
    @Override
    void write(Request request, Packer out) {
        out.packLong(request.number());
        out.packLong(request.stamp());
        out.packLong(request.expiresMillis());
        request.message().write(out);
        (request.isCall() ? request.reply().withType(request.caller()) : request.reply()).write(out);
    }

    @Override
    Request read(String key, Unpacker in) {
        var request = new Request(
                key, in.unpackLong(), in.unpackLong(), in.unpackLong(), Fingerprint.read(in), StoredReply.read(in));
        return request.isCall() ? request.withCaller(request.reply().value().type()) : request;
    }

    @Override
    public long wakeMillis() {
        return calls.hasUnannounced() ? 0 : snapshotDueMillis();
    }
}
