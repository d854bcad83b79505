package dev.casty.runtime.durable.effects;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.effects.context.RetentionClock;
import dev.casty.runtime.durable.effects.outbox.CallSender;
import dev.casty.runtime.durable.parts.AskNotes;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import java.util.concurrent.TimeUnit;

/**
 * Decides how long and how many requests an actor remembers, and removes the others. Confined to the actor's thread.
 */
final class RequestExpiry {
    /** How long after its deadline the reply to a call waits for a caller that is down. */
    private static final long UNRELEASED_MILLIS = TimeUnit.DAYS.toMillis(30);

    /** The replies to {@code once} requests may have this size on average, and at least for the default count. */
    private static final long BYTES_PER_REPLY = 2_048;

    private static final int DEFAULT_COUNT = 10_000;

    /** Limits an actor that evicts no id before its time, as do the heap and the size of a snapshot. */
    private static final int MAX_UNEXPIRED_IDS = 100_000;

    private static final long HEAP_PER_ID = 8_192;
    private static final int SNAPSHOT_BYTES_PER_ID = 400;

    /** A steady stream of expiries shares journal entries. */
    private static final long MIN_DELAY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** An idle actor is woken at most this often for its expired replies. */
    private static final long MAX_GRACE_MILLIS = TimeUnit.HOURS.toMillis(6);

    private final Activation activation;
    private final RequestTable table;
    private final RequestIds ids;
    private final RetentionClock clock;
    private final ActivationTimer timer;

    RequestExpiry(Activation activation, RequestIds ids) {
        this.activation = activation;
        this.ids = ids;
        table = activation.parts.requests();
        clock = activation.system.retentionClock();
        timer = ActivationTimer.approximate(activation, this::removeExpired);
        if (activation.type().key() != null) { // any other actor may have no spec from which to reactivate it
            table.removeWithin(graceMillis());
        }
    }

    /** Adds or replaces a request as part of the current change, and applies the limits. */
    void put(Request request) {
        boolean isId = request.prefix().equals(RequestTable.ID);
        // With rows, only a pending id gets here, and it must not evict one that is stored in the state.
        int limit = isId && (ids.areRows() || keepsAllIds()) ? Integer.MAX_VALUE : limitOf(request.prefix());
        if (isId && table.get(request.key()) == null) {
            warnIfEarly(table.oldestIdExpiryIfFull(limit));
        }
        long maxBytes =
                BYTES_PER_REPLY * Math.max(DEFAULT_COUNT, activation.type().retainedRequests());
        // A stored state may already exceed the limit, and its clients may rely on all of those replies.
        boolean isLimited = table.replyBytes() <= maxBytes;
        table.put(request, limit);
        if (isLimited && table.replyBytes() > maxBytes) {
            table.limitReplies(maxBytes);
            warn("is discarding replies to once requests, because they exceed " + (maxBytes >> 20)
                    + " MiB. A repetition of one of those requests fails with NoReplyException");
        }
    }

    private void warnIfEarly(long evictedExpiryMillis) {
        if (evictedExpiryMillis != Long.MIN_VALUE && evictedExpiryMillis > clock.earliestMillis()) {
            warn("is forgetting the ids of once requests before their retention time has passed, because it has "
                    + limitOf(RequestTable.ID) + " of them. A repetition of one of those requests is handled again");
        }
    }

    private void warn(String problem) {
        var type = activation.type();
        if (activation.system.mayWarnOfRetention(type.actorClass())) {
            var remedy = activation.persistence.lookups() == null
                    ? "Increase the count of @RequestRetention"
                    : "With PostgreSQL, a class whose @RequestRetention has no count has no such limit";
            activation.system.events().warn(type.actorClass(), activation.path + " " + problem + ". " + remedy);
        }
    }

    int limitOf(String prefix) {
        return switch (prefix) {
            case RequestTable.ID -> activation.type().retainedRequests();
            case RequestTable.SOURCE -> RequestTable.MAX_SOURCES;
            default -> Integer.MAX_VALUE;
        };
    }

    private boolean keepsAllIds() {
        return !activation.type().hasRequestCount();
    }

    /** Whether a new id has to wait until an older one expires. */
    boolean isFullOfIds() {
        return keepsAllIds()
                && !ids.areRows()
                && table.oldestIdExpiryIfFull(maxUnexpiredIds()) > clock.earliestMillis();
    }

    int maxUnexpiredIds() {
        long byHeap = Runtime.getRuntime().maxMemory() / HEAP_PER_ID;
        long bySnapshot = activation.persistence.maxEntryBytes() / SNAPSHOT_BYTES_PER_ID;
        return Math.clamp(Math.min(byHeap, bySnapshot), DEFAULT_COUNT, MAX_UNEXPIRED_IDS);
    }

    /** Whether an id that was answered within this many milliseconds may have been evicted by newer ones. */
    boolean mayHaveEvicted(long millis) {
        return millis > 0
                && !keepsAllIds()
                && table.oldestIdExpiryIfFull(limitOf(RequestTable.ID)) >= retentionEndMillis() - millis;
    }

    /** Whether the ref has been retrying for about as long as an id is kept. */
    boolean mayHaveExpired(RequestTag tag, Ask retry) {
        long retentionMillis = activation.type().requestRetention().toMillis();
        long ageMillis = tag.number() - TimeUnit.NANOSECONDS.toMillis(retry.nanosLeft());
        // The age of a remote attempt excludes its time in transit, hence the margin.
        return tag.number() >= retentionMillis && ageMillis >= retentionMillis / 2;
    }

    /** Returns the expiry time of a request that is being handled. */
    long ofNew(RequestTag tag, boolean isAnswered) {
        return switch (tag.kind()) {
            case ID -> retentionEndMillis();
            case SOURCE, CALL_WITHOUT_DEADLINE -> WakeTime.NEVER;
            case CALL, WITHDRAWAL, INQUIRY -> {
                long deadline = clock.latestMillis() + Math.clamp(tag.number(), 0, CallSender.MAX_TIMEOUT_MILLIS);
                yield isAnswered ? ofAnsweredCall(deadline, tag.name()) : deadline;
            }
        };
    }

    /** Returns the expiry time of the answer to a withdrawal. */
    long ofWithdrawal() {
        return clock.latestMillis() + UNRELEASED_MILLIS;
    }

    /** Returns the expiry time of a pending request that is being answered. */
    long ofAnswered(Request pending) {
        return pending.prefix().equals(RequestTable.ID)
                ? retentionEndMillis()
                : ofAnsweredCall(pending.expiresMillis(), pending.caller());
    }

    /** A stored call may lack the name of its caller, which then never asks for a reply after the deadline. */
    private static long ofAnsweredCall(long deadlineMillis, String caller) {
        return caller.isEmpty() || deadlineMillis == WakeTime.NEVER
                ? deadlineMillis
                : deadlineMillis + UNRELEASED_MILLIS;
    }

    long retentionEndMillis() {
        return clock.latestMillis() + activation.type().requestRetention().toMillis();
    }

    private long graceMillis() {
        return Math.min(activation.type().requestRetention().toMillis(), MAX_GRACE_MILLIS);
    }

    void removeExpired() {
        boolean isSwept = AskNotes.sweep(activation.parts);
        boolean hasExpired = table.removeExpired(clock.earliestMillis());
        boolean isStale = table.staleUntilMillis(graceMillis()) <= activation.wallMillis();
        if (isStale) {
            activation.turn.intents().snapshotAtEnd();
        }
        if (isSwept || hasExpired || isStale) {
            activation.write();
        }
        schedule();
    }

    void schedule() {
        long next = Math.min(table.nextExpiryMillis(), table.staleUntilMillis(graceMillis()));
        if (next != WakeTime.NEVER) {
            long nanos = TimeUnit.MILLISECONDS.toNanos(next - activation.wallMillis());
            timer.setWithin(Math.clamp(nanos, MIN_DELAY_NANOS, TimeUnit.HOURS.toNanos(1)));
        }
    }
}
