package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.host.StoredReplyTo;
import java.util.LinkedHashSet;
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

    private static final int OWN_PARTS = 3;

    private final TreeSet<Request> byExpiry = new TreeSet<>(RequestTable::compareExpiry);

    private final Map<String, Group> groups = Map.of(ID, new Group(), SOURCE, new Group(), CALL, new Group());

    /** The requests with one prefix, which share a limit. */
    private static final class Group {
        /** Oldest first. */
        final SequencedSet<String> answered = new LinkedHashSet<>();

        int size;
    }

    /**
     * A handled request.
     *
     * @param number its position in its source, or 0
     * @param stamp identifies it to its {@code ReplyTo} while the reply is pending, and is 0 afterwards
     * @param expiresMillis when it is forgotten, or {@link WakeTime#NEVER}
     */
    public record Request(
            String key, long number, long stamp, long expiresMillis, Fingerprint message, StoredReply reply) {
        public Request answered(StoredReply answer, long newExpiryMillis) {
            return new Request(key, number, 0, newExpiryMillis, message, answer);
        }

        /** Returns {@link #ID}, {@link #SOURCE} or {@link #CALL}. */
        public String prefix() {
            return key.startsWith(ID) ? ID : key.startsWith(SOURCE) ? SOURCE : CALL;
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

    /** Whether another request can be added. Neither a pending request nor the mark of a source is ever evicted. */
    public boolean hasCapacity(String prefix, int limit) {
        var group = group(prefix);
        return group.size - (prefix.equals(SOURCE) ? 0 : group.answered.size()) < limit;
    }

    /** Adds or replaces a request, and evicts the oldest answered ones beyond the limit. */
    public void put(Request request, int limit) {
        edit(request.key(), request);
        var group = group(request.prefix());
        while (group.size > limit
                && !request.prefix().equals(SOURCE)
                && !group.answered.isEmpty()
                && !group.answered.getFirst().equals(request.key())) {
            edit(group.answered.getFirst(), null);
        }
    }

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
                    || other.number() == ours.number()
                            && ours.reply().isPending()
                            && !other.reply().isPending()) {
                edit(other.key(), other);
            }
        }
    }

    @Override
    void replaced(@Nullable Request previous, @Nullable Request current) {
        if (previous != null) {
            byExpiry.remove(previous);
            group(previous.prefix()).answered.remove(previous.key());
            group(previous.prefix()).size--;
        }
        if (current != null) {
            byExpiry.add(current);
            group(current.prefix()).size++;
            if (!current.reply().isPending()) {
                group(current.prefix()).answered.add(current.key());
            }
        }
    }

    /** Otherwise a newer id would be evicted in its place, and could be handled again. */
    @Override
    void restored(Request request) {
        if (!request.reply().isPending()) {
            group(request.prefix()).answered.addFirst(request.key());
        }
    }

    @Override
    void write(Request request, Packer out) {
        out.packLong(request.number());
        out.packLong(request.stamp());
        out.packLong(request.expiresMillis());
        request.message().write(out);
        request.reply().write(out);
    }

    @Override
    Request read(String key, Unpacker in) {
        return new Request(
                key, in.unpackLong(), in.unpackLong(), in.unpackLong(), Fingerprint.read(in), StoredReply.read(in));
    }

    /** Expiry alone is no reason to reactivate a live actor. */
    @Override
    public long wakeMillis() {
        return WakeTime.NEVER;
    }
}
