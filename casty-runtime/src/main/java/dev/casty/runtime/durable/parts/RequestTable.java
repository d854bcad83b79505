package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.RequestStatus;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.durable.packed.PackedMap;
import dev.casty.runtime.durable.packed.PackedValue;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@code once} requests and the calls that a durable actor has handled, with their replies. An entry is
 * written with the handler's change, and outlives the deletion of the state. Confined to the actor's thread.
 *
 * <p>The answered ids are {@linkplain AnsweredIds packed}, and their map orders them by age and by expiry. The indexes here have only the other
 * entries.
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

    // Measured sizes; see docs/decisions/memory-budget.md.
    private static final int TABLE_BYTES = 1_100;
    private static final int REQUEST_BYTES = 450;

    private static final StoredReply DISCARDED = StoredReply.none("");
    static final StoredReply ERASED = StoredReply.none(RequestStatus.ERASED);

    private final TreeSet<Request> byExpiry = new TreeSet<>(RequestTable::compareExpiry);

    private final Map<String, Group> groups = Map.of(ID, new Group(), SOURCE, new Group(), SKIPPED, new Group());

    private final CallReplies calls = new CallReplies();

    /** The {@code once} requests with a reply that takes space, oldest first. */
    private final SequencedSet<String> withReply = new LinkedHashSet<>();

    private long replyBytes;

    /** The size of the replies and notes that are not packed. */
    private long unpackedReplyBytes;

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

        /**
         * Returns this request with {@link #hasAsked}, which the format keeps in the message of a call, and otherwise
         * in the reply.
         */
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

        private boolean isAnsweredId() {
            return key.startsWith(ID) && !reply.isPending();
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

    /** Packs an answered id into about 50 bytes, where its objects would take more than 400. */
    private enum AnsweredIds implements PackedMap.Packing<Request> {
        PACKING;

        private record Shape(
                long number,
                long stamp,
                String caller,
                String message,
                int signature,
                StoredReply.State state,
                String replyType,
                String replySignature) {}

        @Override
        public String prefix() {
            return ID;
        }

        @Override
        public @Nullable PackedValue pack(Request request) {
            if (!request.isAnsweredId()) {
                return null;
            }
            var message = request.message();
            var reply = request.reply();
            var value = reply.value();
            var shape = new Shape(
                    request.number(),
                    request.stamp(),
                    request.caller(),
                    message.type(),
                    message.signature(),
                    reply.state(),
                    value.type(),
                    value.signature());
            return new PackedValue(
                    request.expiresMillis(),
                    message.content(),
                    shape,
                    value.bytes(),
                    reply.reason(),
                    reply.bytes() > 0);
        }

        @Override
        public Request unpack(String key, PackedValue packed) {
            var shape = (Shape) packed.shape();
            var message = new Fingerprint(shape.message, shape.signature, packed.hash());
            var value = new StoredMessage(shape.replyType, shape.replySignature, packed.bytes());
            var reply = new StoredReply(shape.state, value, packed.text());
            return new Request(key, shape.number, shape.stamp, packed.expiresMillis(), message, reply, shape.caller);
        }
    }

    RequestTable() {
        super(OWN_PARTS + Fingerprint.SIZE + StoredReply.SIZE, AnsweredIds.PACKING);
    }

    /** Estimates the heap that the table takes. */
    public long heapBytes() {
        return TABLE_BYTES + (long) REQUEST_BYTES * byExpiry.size() + unpackedReplyBytes + idBytes();
    }

    /** Returns the heap that the answered ids take. */
    public long idBytes() {
        return values.packedBytes();
    }

    /** Returns the entries other than answered ids, least recently changed first. */
    public Stream<Request> withoutAnsweredIds() {
        return values.objects();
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
        var prefix = request.prefix();
        while (sizeOf(prefix) > limit && !prefix.equals(SOURCE)) {
            var oldest = oldestAnswered(prefix);
            if (oldest == null || oldest.equals(request.key())) {
                return;
            }
            edit(oldest, null);
        }
    }

    private int sizeOf(String prefix) {
        return group(prefix).size + (prefix.equals(ID) ? values.packedSize() : 0);
    }

    private @Nullable String oldestAnswered(String prefix) {
        if (prefix.equals(ID)) {
            return values.firstPacked();
        }
        var answered = group(prefix).answered;
        return answered.isEmpty() ? null : answered.getFirst();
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
            var oldest = Objects.requireNonNull(get(oldestWithReply()), "request");
            edit(oldest.key(), oldest.answered(DISCARDED, oldest.expiresMillis()));
        }
    }

    private String oldestWithReply() {
        var id = values.firstWithPayload();
        return id != null && (withReply.isEmpty() || values.precedes(id, withReply.getFirst()))
                ? id
                : withReply.getFirst();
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
        var key = sizeOf(ID) < limit ? null : oldestAnswered(ID);
        var oldest = key == null ? null : get(key);
        return oldest == null ? Long.MIN_VALUE : oldest.expiresMillis();
    }

    /** Returns when the next request expires, or {@link WakeTime#NEVER}. */
    public long nextExpiryMillis() {
        return Math.min(
                values.earliestExpiry(),
                byExpiry.isEmpty() ? WakeTime.NEVER : byExpiry.getFirst().expiresMillis());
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
        return Math.max(
                values.latestExpiry(),
                byExpiry.isEmpty() ? 0 : byExpiry.getLast().expiresMillis());
    }

    /** Removes the expired requests, and returns whether there were any. */
    public boolean removeExpired(long nowMillis) {
        boolean hasExpired = nextExpiryMillis() <= nowMillis;
        while (values.earliestExpiry() <= nowMillis) {
            edit(Objects.requireNonNull(values.firstToExpire(), "id"), null);
        }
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
            removeFromIndexes(previous, moves);
        }
        if (previous != null && hasLimitedReply(previous)) {
            replyBytes -= previous.reply().bytes();
            staleSinceMillis = Math.min(staleSinceMillis, previous.expiresMillis());
        }
        if (current != null) {
            addToIndexes(current);
            replyBytes += hasLimitedReply(current) ? current.reply().bytes() : 0;
        }
    }

    private static boolean hasLimitedReply(Request request) {
        return request.reply().bytes() > 0
                && (request.prefix().equals(ID) || request.prefix().equals(SOURCE));
    }

    private void removeFromIndexes(Request request, boolean moves) {
        if (request.isAnsweredId()) {
            return;
        }
        byExpiry.remove(request);
        unpackedReplyBytes -= request.reply().bytes();
        if (request.isCall()) {
            calls.remove(request);
            return;
        }
        var group = group(request.prefix());
        group.size--;
        if (moves) {
            group.answered.remove(request.key());
        }
        withReply.remove(request.key());
    }

    private void addToIndexes(Request request) {
        if (request.isAnsweredId()) {
            return;
        }
        byExpiry.add(request);
        unpackedReplyBytes += request.reply().bytes();
        if (request.isCall()) {
            calls.add(request);
            return;
        }
        var group = group(request.prefix());
        group.size++;
        if (!request.reply().isPending()) {
            group.answered.add(request.key());
        }
        if (hasLimitedReply(request)) {
            withReply.add(request.key());
        }
    }

    @Override
    void restored(Request request) {
        if (!request.reply().isPending() && !request.isCall() && !request.isAnsweredId()) {
            group(request.prefix()).answered.addFirst(request.key());
        }
    }

    /** The caller is stored as the class of a call's reply. */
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
