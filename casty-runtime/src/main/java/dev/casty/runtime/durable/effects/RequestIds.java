package dev.casty.runtime.durable.effects;

import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.durable.RequestLookups;
import dev.casty.runtime.durable.effects.context.Activation;
import dev.casty.runtime.durable.effects.context.ActivationTimer;
import dev.casty.runtime.durable.parts.RequestRows;
import dev.casty.runtime.durable.parts.RequestTable;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an actor's answered {@code once(id)} requests in the journal's table of requests, if there is one. A class that sets
 * a count keeps them in its state, where they are evicted in order. Both places are always consulted, because the
 * class or the journal may have changed since an id was stored. Confined to the actor's thread.
 */
final class RequestIds {
    /** So few recent ids may wait for the next request to remove them. */
    private static final int MAX_IDLE_IDS = 8;

    private static final long TRIM_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Activation activation;
    private final @Nullable RequestLookups lookups;
    private @Nullable ActivationTimer trim;

    RequestIds(Activation activation) {
        this.activation = activation;
        lookups = activation.persistence.lookups();
    }

    /** Whether new ids go into the table. */
    boolean areRows() {
        return lookups != null && !activation.type().hasRequestCount();
    }

    /** Whether the actor has rows that can't be read, because its state was copied or the journal was wrapped. */
    boolean areOutOfReach() {
        return activation.parts.requests().hasRows() && lookups == null;
    }

    /**
     * Returns the request with an attempt's id that the table has, or null.
     *
     * @throws JournalException if the table can't be read
     */
    @Nullable
    Request find(RequestAttempt attempt) {
        var row = lookups == null ? null : lookups.rowOf(attempt);
        return row == null ? null : RequestRows.toRequest(row);
    }

    /** Whether an id may have been answered after its lookup had started. */
    boolean isRecent(String id) {
        return lookups != null && lookups.isRecent(id);
    }

    /** Adds a request to the current change as a row, or returns false if it belongs in the state. */
    boolean add(Request request) {
        if (lookups == null || request.reply().isPending() || !request.prefix().equals(RequestTable.ID) || !areRows()) {
            return false;
        }
        var row = RequestRows.toRow(lookups.storedPath(), request, activation.persistence.state()::encode);
        activation.parts.requests().moveToRow(request);
        activation.parts.requestRows().add(row);
        lookups.added(row.id());
        trimLater(lookups);
        return true;
    }

    /** Queued requests would have to repeat their lookups, and they remove the ids themselves. */
    private void trimLater(RequestLookups recent) {
        if (recent.recentCount() <= MAX_IDLE_IDS) {
            return;
        }
        if (trim == null) {
            trim = new ActivationTimer(activation, () -> {
                recent.dropAbandoned();
                if (!activation.host.hasMessages()) {
                    recent.forgetDurable();
                }
                trimLater(recent);
            });
        }
        if (!trim.isSet()) {
            trim.setWithin(TRIM_NANOS);
        }
    }
}
