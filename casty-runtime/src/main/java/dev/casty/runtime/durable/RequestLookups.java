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
 */
public final class RequestLookups {
    /** The entry number of a row that may not have been appended yet. */
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final RequestStore store;
    private final String storedPath;
    private final JournalAppender appender;

    /** Changes when earlier lookups become invalid. Null while the previous activation may still be writing. */
    private volatile @Nullable Object epoch;

    /** The number of an entry that is no older than each recent row, oldest first. */
    private final SequencedMap<String, Long> recent = new LinkedHashMap<>(2);

    /** The rows of the entries up to this number are no longer among the recent ones. */
    private long forgottenUpTo;

    /** The lookup for one attempt. */
    private static final class Lookup {
        final Object epoch;
        final long lastDurable;

        /** A repeated lookup is newer than those that are queued behind it. */
        final boolean isRepeated;

        final CompletableFuture<Optional<RequestRow>> row;
        boolean isAwaited;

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

    /** Whether answered requests can be stored as rows now. */
    public boolean isEnabled() {
        return store.isEnabled();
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
            attempt.startLookup(() -> newLookup(attempt, current, false));
        }
    }

    private boolean needsLookup(RequestAttempt attempt) {
        return attempt.tag().kind() == RequestTag.Kind.ID && store.isEnabled();
    }

    private Lookup newLookup(RequestAttempt attempt, Object inEpoch, boolean isRepeated) {
        long lastDurable = appender.lastDurable();
        return new Lookup(
                inEpoch,
                lastDurable,
                isRepeated,
                store.find(storedPath, attempt.tag().name()));
    }

    /** Whether the next attempt has to wait for its lookup. If so, the callback runs on any thread when that is done. */
    public boolean mustWait(RequestAttempt attempt, Runnable whenDone) {
        var current = Objects.requireNonNull(epoch, "epoch");
        var lookup =
                (Lookup) attempt.startLookup(() -> needsLookup(attempt) ? newLookup(attempt, current, false) : null);
        if (lookup == null) {
            return false;
        } else if (lookup.epoch != current || lookup.lastDurable < forgottenUpTo) {
            lookup = newLookup(attempt, current, true);
            attempt.replaceLookup(lookup);
        }
        if (lookup.row.isDone()) {
            return false;
        }
        if (!lookup.isAwaited) {
            lookup.isAwaited = true;
            var unused = lookup.row.whenComplete((row, failure) -> whenDone.run());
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
        return lookup.row.join().orElse(null);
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

    /** Must be called between two changes. */
    private void forgetUpTo(long entry) {
        for (var each : recent.reversed().entrySet()) {
            if (each.getValue() != UNKNOWN) {
                break;
            }
            each.setValue(appender.lastChange());
        }
        while (!recent.isEmpty() && recent.firstEntry().getValue() <= entry) {
            forgottenUpTo = recent.pollFirstEntry().getValue();
        }
    }

    /** Erases the replies in the actor's rows, which must all be durable, and in the lookups so far. Blocks. */
    public void erase() {
        store.erase(storedPath);
        epoch = new Object();
    }
}
