package dev.casty.runtime.durable;

import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.runtime.storage.request.RequestStore;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the ids of one actor's {@code once} requests in the {@link RequestStore}. A lookup starts when its request is
 * queued, so the lookups of a whole mailbox overlap. Confined to the actor's thread unless noted.
 *
 * <p>A lookup may miss a row that was not yet durable when it started. The ids of such <i>recent</i> rows are kept here.
 * Each lookup records the last durable entry, and is repeated if ids of later entries have been forgotten since.
 *
 * <p>A transaction looks its id up <i>ahead</i> of its hold, so newer lookups may overtake that one. The ids that it may have missed stay until it
 * is used.
 */
public final class RequestLookups {
    /** The entry number of a row that may not have been appended yet. */
    private static final long UNKNOWN = Long.MAX_VALUE;

    private static final int MAX_AHEAD = 256;

    private final RequestStore store;
    private final String storedPath;
    private final JournalAppender appender;

    /** Changes when earlier lookups become invalid. Null while the previous activation may still be writing. */
    private volatile @Nullable Object epoch;

    /** The number of an entry that is no older than each recent row, oldest first. */
    private final SequencedMap<String, Long> recent = new LinkedHashMap<>(2);

    /** The rows of the entries up to this number are no longer among the recent ones. */
    private long forgottenUpTo;

    /** The lookups that wait for their transaction's hold, by id and oldest first; null if there are none. Guarded by this object's lock. */
    private @Nullable SequencedMap<String, Lookup> ahead;

    /** An actor in this process. Thread-safe. */
    public interface Source {
        /** Returns null unless the actor is running on a journal with a table of requests. */
        @Nullable
        RequestLookups lookupsIfRunning();
    }

    /** The lookup for one attempt. */
    private static final class Lookup {
        final Object epoch;
        final long lastDurable;

        /** A repeated lookup is newer than those that are queued behind it. */
        final boolean isRepeated;

        final CompletableFuture<Optional<RequestRow>> row;
        boolean isAwaited;
        boolean mayBeAbandoned;

        Lookup(Object epoch, long lastDurable, boolean isRepeated, CompletableFuture<Optional<RequestRow>> row) {
            this.epoch = epoch;
            this.lastDurable = lastDurable;
            this.isRepeated = isRepeated;
            this.row = row;
        }
    }

    RequestLookups(RequestStore store, String storedPath, JournalAppender appender) {
        this.store = store;
        this.storedPath = storedPath;
        this.appender = appender;
    }

    /** Returns the name under which the actor's rows are stored. */
    public String storedPath() {
        return storedPath;
    }

    /** Allows lookups, and invalidates any earlier ones. No entry of the actor may be in flight. */
    void reset() {
        recent.replaceAll((id, entry) -> UNKNOWN); // the numbers may have gone back
        forgottenUpTo = 0;
        epoch = new Object();
    }

    /** Starts the lookup for an attempt that has just been queued. Thread-safe. */
    public void start(RequestAttempt attempt) {
        var current = epoch;
        if (current != null && needsLookup(attempt)) {
            attempt.startLookup(() -> newLookup(attempt.tag().name(), current, false));
        }
    }

    private boolean needsLookup(RequestAttempt attempt) {
        return attempt.tag().kind() == RequestTag.Kind.ID;
    }

    private Lookup newLookup(String id, Object inEpoch, boolean isRepeated) {
        long lastDurable = appender.lastDurable();
        return new Lookup(inEpoch, lastDurable, isRepeated, store.find(storedPath, id));
    }

    /** Whether the next attempt has to wait for its lookup. If so, the callback runs on any thread when that is done. */
    public boolean mustWait(RequestAttempt attempt, Runnable whenDone) {
        var current = Objects.requireNonNull(epoch, "epoch");
        var lookup = (Lookup) attempt.startLookup(
                () -> needsLookup(attempt) ? newLookup(attempt.tag().name(), current, false) : null);
        if (lookup == null) {
            return false;
        } else if (lookup.epoch != current || lookup.lastDurable < forgottenUpTo) {
            lookup = newLookup(attempt.tag().name(), current, true);
            attempt.replaceLookup(lookup);
        }
        if (lookup.row.isDone()) {
            return false;
        }
        if (!lookup.isAwaited) {
            lookup.isAwaited = true;
            var _ = lookup.row.whenComplete((row, failure) -> whenDone.run());
        }
        return true;
    }

    /**
     * Returns the row for an attempt that no longer {@linkplain #mustWait has to wait}, or null if its lookup has found none.
     *
     * @throws JournalException if the lookup has failed
     */
    public @Nullable RequestRow rowOf(RequestAttempt attempt) {
        var lookup = (Lookup) attempt.lookup();
        if (lookup == null || !lookup.row.isDone()) {
            return null; // the store was enabled just now, so it has no rows of this actor
        } else if (lookup.row.isCompletedExceptionally()) {
            var failure = lookup.row.exceptionNow();
            throw failure instanceof JournalException known ? known : new JournalException(failure.toString(), failure);
        }
        forgetUpTo(lookup.isRepeated ? forgottenUpTo : lookup.lastDurable);
        var row = lookup.row.join().orElse(null);
        if (row == null && recent.getOrDefault(attempt.tag().name(), UNKNOWN) <= lookup.lastDurable) {
            recent.remove(attempt.tag().name()); // it was rolled back
        }
        return row;
    }

    // ---- lookups ahead of a hold

    /** Starts the lookup of a transaction's id, or returns null if that is not possible yet. Thread-safe. */
    public @Nullable CompletableFuture<?> startAhead(String id) {
        var current = epoch;
        if (current == null) {
            return null;
        }
        var lookup = newLookup(id, current, false);
        synchronized (this) {
            ahead = ahead == null ? new LinkedHashMap<>(2) : ahead;
            ahead.putLast(id, lookup);
            if (ahead.size() > MAX_AHEAD) {
                ahead.pollFirstEntry();
            }
        }
        return lookup.row;
    }

    /** Removes and returns such a lookup for {@link RequestAttempt#replaceLookup}, or returns null if there is none. */
    public synchronized @Nullable Object takeAhead(String id) {
        var lookup = ahead == null ? null : ahead.remove(id);
        ahead = ahead == null || ahead.isEmpty() ? null : ahead;
        return lookup;
    }

    /** Drops the lookups that were already unused at the previous call. Their transactions have probably ended without a hold. */
    public synchronized void dropAbandoned() {
        if (ahead != null) {
            ahead.values().removeIf(each -> each.mayBeAbandoned);
            ahead.values().forEach(each -> each.mayBeAbandoned = true);
        }
    }

    private synchronized long oldestAhead() {
        return ahead == null || ahead.isEmpty() ? UNKNOWN : ahead.firstEntry().getValue().lastDurable;
    }

    // ---- recent rows

    /** Notes a row of the current change. */
    public void added(String id) {
        recent.putLast(id, UNKNOWN);
    }

    /** Whether the lookup of an id may have missed its row. */
    public boolean isRecent(String id) {
        return recent.containsKey(id);
    }

    public int recentCount() {
        return recent.size();
    }

    /** Forgets all rows that are durable. Any lookup that is older than one of them will be repeated. */
    public void forgetDurable() {
        forgetUpTo(appender.lastDurable());
    }

    private void forgetUpTo(long entry) {
        if (!appender.actor().isInTransaction()) { // whose earlier asks have added rows that no entry has yet
            numberRecent();
        }
        long limit = Math.min(entry, oldestAhead());
        while (!recent.isEmpty() && recent.firstEntry().getValue() <= limit) {
            forgottenUpTo = recent.pollFirstEntry().getValue();
        }
    }

    /** Must be called between two changes. */
    void numberRecent() {
        for (var each : recent.reversed().entrySet()) {
            if (each.getValue() != UNKNOWN) {
                break;
            }
            each.setValue(appender.lastChange());
        }
    }

    /** Erases the replies in the actor's rows, which must all be durable, and in the lookups so far. Blocks. */
    public void erase() {
        store.erase(storedPath);
        epoch = new Object();
    }
}
